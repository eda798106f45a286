import type { z } from 'zod';
import { isFields } from '../../../libs/kube/merge-patch.ts';
import { type Json, pathText } from '../../../libs/members/convert/fields.ts';

/** Makes a translated spec valid by Quorate's own schema, so that no translation repeats its rules. Pure. */

/** An empty one of these has a meaning. */
const meaningfulIfEmpty = [
  'tls',
  'monitoring',
  'networkPolicy',
  'pooler',
  'anonymous',
  'users',
  'groups',
  'controllers',
];

/** Kubernetes' own structures, in which `{}` can mean "all". They are passed on as they are. */
const passedOn = [
  'affinity',
  'clients',
  'tolerations',
  'topologySpreadConstraints',
  'sidecars',
  'initContainers',
  'env',
];

function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (!isFields(value)) return value;
  const entries = Object.entries(value).map(
    ([name, each]) => [name, passedOn.includes(name) ? structuredClone(each) : withoutEmpty(each)] as const,
  );
  const isEmpty = (each: unknown): boolean =>
    typeof each === 'object' && Object.keys(each ?? {}).length === 0;
  return Object.fromEntries(
    entries.filter(
      ([name, each]) => each !== undefined && (!isEmpty(each) || meaningfulIfEmpty.includes(name)),
    ),
  );
}

const valueAt = (spec: Json, path: PropertyKey[]): unknown =>
  path.reduce<unknown>(
    (value, part) => (value === undefined || value === null ? undefined : Object(value)[part]),
    spec,
  );

/** Without its name, an entry of a list is nothing. Without a required field, neither is its object. */
function refusedPart(spec: Json, path: PropertyKey[]): PropertyKey[] {
  // Without its endpoint, for example, it would be another destination.
  if (path[0] === 'backup' && path[1] === 'to') return ['backup'];
  const isName = path.at(-1) === 'name' && typeof path.at(-2) === 'number';
  return path.length > 0 && (isName || valueAt(spec, path) === undefined)
    ? refusedPart(spec, path.slice(0, -1))
    : path;
}

/** Takes out one refused part at a time, because that may make another invalid, as a database whose owner is gone. */
export function validSpec(
  schema: z.ZodType,
  translated: Json,
): { spec: Json; refused: { field: string; why: string }[] } {
  const spec = withoutEmpty(translated) as Json;
  const refused: { field: string; why: string }[] = [];
  for (;;) {
    const issues = schema.safeParse(spec).error?.issues ?? [];
    const [issue] = issues;
    if (!issue) return { spec: withoutEmpty(spec) as Json, refused };
    const path = refusedPart(spec, issue.path);
    if (path.length === 0)
      throw new Error(`the translation is invalid: ${pathText(issue.path)}: ${issue.message}`);
    // An index would be that of a list which has lost entries.
    const named = path.map((part, index) => {
      const entry = valueAt(spec, path.slice(0, index + 1));
      return typeof part === 'number'
        ? `[${isFields(entry) ? (entry['name'] ?? part) : JSON.stringify(entry)}]`
        : `.${String(part)}`;
    });
    const detail = issue.path.length > path.length ? `${pathText(issue.path.slice(path.length))}: ` : '';
    refused.push({
      field: `spec${named.join('')}`,
      why: `${detail}${issue.message.replace(/: remove it$/, '')}`,
    });
    const [parent, last] = [valueAt(spec, path.slice(0, -1)), path.at(-1) ?? ''];
    if (Array.isArray(parent)) parent.splice(Number(last), 1);
    else delete Object(parent)[last];
  }
}
