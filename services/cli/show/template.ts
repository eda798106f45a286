import { stringify } from 'yaml';
import { type Schema, structuralSchemaOf } from '../../../libs/kube/schema.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';

const columns = 100;

/**
 * A starter manifest with every spec field and its description. With a preset, only required fields are set, because a
 * set field overrides the preset. Pure.
 */
export function templateOf({ resource, example }: Engine, name: string, preset?: string): string {
  const { group, version, kind, plural, description, spec } = resource;
  const { properties = {}, required = [] } = structuralSchemaOf(spec);
  const given: Record<string, unknown> = { ...example?.required, ...(preset !== undefined && { preset }) };
  const fields = Object.entries(properties).flatMap(([field, schema]) => {
    const value = given[field] ?? schema.default;
    const isSet = field in given || required.includes(field) || (preset === undefined && saysMuch(value));
    const line = `${field}: ${value === undefined ? outlineOf(schema) : inOneLine(value)}`;
    return ['', ...comment(schema.description ?? ''), isSet ? line : `# ${line}`];
  });
  return [
    ...comment(`${description} See "kubectl explain ${plural}.spec" for each field.`),
    ...[
      `apiVersion: ${group}/${version}`,
      `kind: ${kind}`,
      'metadata:',
      `  name: ${inOneLine(name)}`,
      'spec:',
    ],
    ...fields.slice(1).map((line) => line && `  ${line}`),
    '',
  ].join('\n');
}

const saysMuch = (value: unknown): boolean => Boolean(value) && !['{}', '[]'].includes(inOneLine(value));

const inOneLine = (value: unknown): string =>
  stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();

/** A placeholder for the user to fill in. */
function outlineOf({ type, required = [] }: Schema): string {
  if (required.length > 0) return `{ ${required.map((field) => `${field}: …`).join(', ')} }`;
  return { object: '{}', array: '[]', boolean: 'true' }[type ?? ''] ?? '…';
}

const comment = (text: string): string[] =>
  (text.match(new RegExp(`\\S.{0,${columns}}(?=\\s|$)|\\S+`, 'g')) ?? []).map((line) => `# ${line}`);
