import { z } from 'zod';
import { decisionFormat, decisionSchema } from '../../libs/reconciler/decision.ts';

/** The JSON Schema and the reference page of the published record formats. Pure. */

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

${decision.description ?? ''} Optional fields are in brackets.

${tableOf(decision)}
${recordings}`;
}

const tableOf = (node: Node): string =>
  ['| Field | Type | Meaning |', '|---|---|---|', ...rowsOf(node, '')].join('\n');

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
# Decision records

Each reconcile publishes one JSON record to the NATS stream \`DECISIONS\`, on the subject
\`quorate.decisions.<kube>.<engine>.<namespace>.<cluster>\`. An untriggered reconcile that repeats the previous record and does
nothing is recorded at most once an hour. The format is public, and has a [JSON schema](../../deploy/schemas/decision.schema.json).

## Retention

\`DECISIONS\` keeps 30 days or 1 GiB, whichever comes first (\`QUORATE_DECISIONS_HOURS\`, \`QUORATE_DECISIONS_MIB\`). \`EVENTS\` has
matching settings, and keeps 7 days or 1 GiB. All services need the same values.

## Redaction

Records and events hold no Secret data, and no values of environment variables. That covers every list named \`env\` or ending in
\`Env\`. Each value is replaced by a token such as \`(secret 7c1e-0f5a…)\`. Equal values have equal tokens under the same
\`QUORATE_DIGEST_KEY\`, so changes are visible. Without that setting, each process has its own key. Tokens of different keys are not compared.

Labels, annotations and all other fields are stored as they are, so keep secrets out of them.

Termination messages and step errors may quote a secret, so known values in them are replaced by \`(secret)\`. A value shorter than eight
characters is found only in quotes or after \`=\`. A line of a termination message is dropped if it names a variable that comes from a Secret.
`;

const recordings = `
## Recordings

\`quorate events --export FILE\` and \`quorate replay --export FILE\` write a cluster's history as gzipped JSON lines.

| Line | Content |
|---|---|
| First | \`format\` (\`quorate-recording/1\`), \`kube\`, \`keys\`, \`since\`, \`until\`, \`keptSince\`, \`exportedAt\`, \`quorateVersion\` |
| Middle | A \`decision\`, or an \`event\` with its \`subject\` and \`storedAt\` |
| Last | \`end\`: the number of each, and the SHA-256 of all earlier lines |

A truncated or altered file is refused. Records of [earlier releases](compatibility.md#stored-formats) are converted as they are read.
`;
