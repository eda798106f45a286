import { z } from 'zod';
import { decisionFormat, decisionSchema } from '../../libs/reconciler/decision.ts';

/** What is written of the published formats of records: for programs, and for whoever looks a field up. Pure. */

/** The part of a JSON schema that is read here. */
interface Node {
  description?: string;
  type?: string;
  const?: unknown;
  enum?: unknown[];
  properties?: Record<string, Node>;
  items?: Node;
  required?: string[];
}

const schemaOf = (schema: z.ZodType) =>
  z.toJSONSchema(schema, {
    target: 'draft-2020-12',
    io: 'output',
    reused: 'inline',
    override: ({ jsonSchema }) => {
      // The largest whole number that JavaScript can tell from the next is no limit of ours.
      if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum;
      // Records of later versions may have more fields.
      delete jsonSchema.additionalProperties;
    },
  }) as Node;

const decision = schemaOf(decisionSchema);

const source = 'Generated from libs/reconciler/decision.ts by "npm run generate".';

export const decisionJsonSchema = () =>
  `${JSON.stringify({ ...decision, $comment: source, title: `Decision record, format ${decisionFormat}` }, null, 2)}\n`;

/** Every field with its type and description; an optional one in brackets. */
export function decisionMarkdown(): string {
  return `${introduction}
## The decision record, format ${decisionFormat}

${decision.description ?? ''}

${tableOf(decision)}
${recordings}`;
}

const tableOf = (node: Node): string =>
  ['| field | type | |', '|---|---|---|', ...rowsOf(node, '')].join('\n');

function rowsOf({ properties = {}, required = [] }: Node, prefix: string): string[] {
  return Object.entries(properties).flatMap(([name, node]) => {
    const path = `${prefix}${name}${node.items ? '[]' : ''}`;
    const shown = required.includes(name) ? `\`${path}\`` : `[\`${path}\`]`;
    const row = `| ${shown} | ${typeOf(node)} | ${(node.description ?? '').replaceAll('|', '\\|')} |`;
    return [row, ...rowsOf(node.items ?? node, `${path}.`)];
  });
}

function typeOf(node: Node): string {
  const { type = 'any JSON', const: only, enum: among, items } = node;
  if (only !== undefined) return `\`${only}\``;
  if (among) return among.map((value) => `\`${value}\``).join(', ');
  return items ? `list of ${items.properties ? 'objects' : typeOf(items)}` : type;
}

const introduction = `<!-- ${source} -->
# Records of passes

Every pass of a worker leaves one record in the NATS stream \`DECISIONS\`, on the subject
\`quorate.decisions.<kube>.<engine>.<namespace>.<cluster>\`, as JSON. Some passes were woken by
nothing, did nothing, and found and decided the very same as the last record. Of those, one an hour is recorded at most.
\`quorate events\`, \`quorate why\` and \`quorate replay\` read these records, and so may any program: the format is published
([JSON schema](../deploy/schemas/decision.schema.json)).

No secret is in a record or an event. Secrets are known by their place. One place is the value of each environment
variable, in any list under \`env\` or a name that ends in \`Env\`. The other is the data of a Secret. Plans and steps
work with them as they are; in the copy that is stored, a token such as \`(secret 7c1e-0f5a…)\` takes the place of each.
The same value has the same token under the same \`QUORATE_DIGEST_KEY\`, so that a change shows; without that setting
every process has a key of its own. The first part names the key: tokens of different keys are never taken for a change.

Labels, annotations and all other fields are stored as they are: keep secrets out of them. Only two kinds of text are
searched, because who was given a secret may quote it: the last words of a container and the refusal of a step. There
\`(secret)\` takes its place; one shorter than eight characters is found only in quotes or behind a \`=\`. Of last words,
a line that names a variable whose value is in a Secret is left out.

\`QUORATE_DECISIONS_HOURS\` and \`QUORATE_DECISIONS_MIB\` say how far back the stream goes: 30 days or 1 GiB, whichever
comes first. \`EVENTS\` has the same settings, with 7 days or 1 GiB. All services need the same values.
`;

const recordings = `
## Recordings

\`quorate events … --export FILE\` and \`quorate replay … --export FILE\` write what is kept about a cluster to a file.
\`--from FILE\` reads it on any machine, without Kubernetes and without NATS. It has JSON lines, compressed with gzip. The
first line is a header (\`format\`: \`quorate-recording/1\`, \`kube\`, \`keys\`, \`since\`, \`until\`, \`keptSince\`, \`exportedAt\`,
\`quorateVersion\`). Then each line has a \`decision\`, or an \`event\` with its \`subject\` and when it was stored
(\`storedAt\`). The last one, \`end\`, has the number of each and the SHA-256 of all lines before it. A file that was cut or
changed is refused. Records and recordings of [earlier releases](compatibility.md#stored-formats) are converted as they are read.

\`quorate replay\` plans from the recorded facts as the code at hand decides. What differs it shows, with the version of
the engine that had decided. \`quorate events\` says where records are missing, by their \`sequence\`.
`;
