import { isMap, isNode, isScalar, isSeq, type Node, parseDocument } from 'yaml';
import type { z } from 'zod';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import type { Schema } from '../../../libs/kube/schema.ts';
import { jsonOf, kubectlYaml } from '../../../libs/kube/yaml.ts';

/** Validation and completion of a manifest in the editor. Pure. */

/** An error and its position in the text. */
export interface Problem {
  from: number;
  to: number;
  message: string;
}

export interface Kind {
  schema: Schema;
  /** The workers' schema. Absent for outside engines, whose invalid values show in the plan. */
  spec: z.ZodType | undefined;
}

const rootOf = ({ schema }: Kind): Schema => ({
  properties: { apiVersion: {}, kind: {}, metadata: {}, spec: schema },
});

/** What a worker would reject, and the unknown fields that the API server would drop. */
export function problemsIn(text: string, kind: Kind): Problem[] {
  const document = parseDocument(text, { ...kubectlYaml, prettyErrors: false });
  if (document.errors.length > 0)
    return document.errors.map(({ pos: [from, to], message }) => ({ from, to, message }));
  if (!isMap(document.contents)) return [{ from: 0, to: text.length, message: 'This is not a resource.' }];
  let written: { spec?: unknown };
  try {
    written = jsonOf(document) as typeof written;
  } catch (error) {
    // An unresolved alias is only detected here.
    return [{ from: 0, to: text.length, message: messageOf(error) }];
  }
  const read = kind.spec?.safeParse(written.spec ?? {});
  const refused = (read?.error?.issues ?? []).map(({ path: within, message }) => {
    const path = ['spec', ...within];
    const nodes = path.map((_, index) => document.getIn(path.slice(0, index + 1), true)).filter(isNode);
    if (nodes.length === path.length)
      return { ...placeOf(nodes.at(-1)), message: `${path.join('.')}: ${message}` };
    // A missing field is reported at its nearest parent.
    const around = nodes.at(-2) ?? document.contents;
    const name = isMap(around) && around.items.find(({ value }) => value === nodes.at(-1))?.key;
    const words = message.endsWith('received undefined') ? 'is missing' : message;
    return { ...placeOf(isNode(name) ? name : nodes.at(-1)), message: `${path.join('.')}: ${words}` };
  });
  return [...unknownIn(document.contents, rootOf(kind), []), ...refused];
}

const placeOf = (node: Node | undefined) => ({ from: node?.range?.[0] ?? 0, to: node?.range?.[1] ?? 0 });

function unknownIn(node: unknown, schema: Schema, path: string[]): Problem[] {
  const { properties, items } = schema;
  if (isSeq(node) && items) return node.items.flatMap((item) => unknownIn(item, items, path));
  if (!isMap(node) || !properties || schema['x-kubernetes-preserve-unknown-fields']) return [];
  return node.items.flatMap(({ key, value }) => {
    if (!isScalar(key) || key.source === '<<') return [];
    const name = String(key.value);
    const known = Object.hasOwn(properties, name) ? properties[name] : undefined;
    if (known) return unknownIn(value, known, [...path, name]);
    return [{ ...placeOf(key), message: `${[...path, name].join('.')}: there is no such field` }];
  });
}

export interface Suggestion {
  label: string;
  /** The text to insert. */
  apply: string;
  detail: string;
  info: string;
}

/** The fields or values that can follow. It goes by indentation, because half-typed text is rarely valid YAML. */
export function suggestionsAfter(text: string, kind: Kind): Suggestion[] {
  const lines = text.split('\n').map((line) => /^([ -]*)(?:([\w./-]+):)?(.*)$/.exec(line) ?? []);
  const [, indent = '', field] = lines.pop() ?? [];
  const path: string[] = [];
  let depth = indent.length;
  for (const [, before = '', name] of lines.reverse()) {
    if (name === undefined || before.length >= depth) continue;
    path.unshift(name);
    depth = before.length;
  }
  const inner = (schema: Schema | undefined, name: string) => (schema?.items ?? schema)?.properties?.[name];
  const schema = path.reduce(inner, rootOf(kind));
  if (field !== undefined) {
    const own = inner(schema, field);
    const values = own?.type === 'boolean' ? [true, false] : ((own?.['enum'] ?? []) as unknown[]);
    return values.map(String).map((label) => ({ label, apply: label, detail: '', info: '' }));
  }
  return Object.entries((schema?.items ?? schema)?.properties ?? {}).map(
    ([label, { type = '', description = '' }]) => ({
      label,
      apply:
        type === 'object' || type === 'array' ? `${label}:\n${' '.repeat(indent.length + 2)}` : `${label}: `,
      detail: String(type),
      info: String(description),
    }),
  );
}
