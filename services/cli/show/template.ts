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
  const given: Record<string, unknown> = {
    ...example?.required,
    ...(preset === undefined ? example?.sizes : { preset }),
  };
  const fields = Object.entries(properties).flatMap(([field, schema]) => {
    const value = given[field] ?? schema.default;
    const isSet = field in given || required.includes(field) || (preset === undefined && saysMuch(value));
    const lines = value === undefined ? [`${field}: ${outlineOf(schema)}`] : linesOf(field, value);
    return ['', ...comment(schema.description ?? ''), ...lines.map((line) => (isSet ? line : `# ${line}`))];
  });
  return [
    ...comment(`${description} See "kubectl explain ${plural}.spec" for each field.`),
    ...backupHint(properties, preset),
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

/** Only the user knows a bucket, so the starter cannot have backups. */
const backupHint = (properties: object, preset: string | undefined): string[] =>
  'backup' in properties && preset === undefined
    ? comment('Before you rely on it, set spec.backup, and size its memory and volumes for your load.')
    : [];

const saysMuch = (value: unknown): boolean => Boolean(value) && !['{}', '[]'].includes(inOneLine(value));

const inOneLine = (value: unknown): string =>
  stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();

/** In one line if that fits, and otherwise with a line for each of its fields. */
function linesOf(field: string, value: unknown): string[] {
  const line = `${field}: ${inOneLine(value)}`;
  if (line.length <= columns || typeof value !== 'object' || Array.isArray(value)) return [line];
  const inner = Object.entries(value ?? {}).flatMap(([name, each]) => linesOf(name, each));
  return [`${field}:`, ...inner.map((each) => `  ${each}`)];
}

/** A placeholder for the user to fill in. */
function outlineOf({ type, required = [] }: Schema): string {
  if (required.length > 0) return `{ ${required.map((field) => `${field}: …`).join(', ')} }`;
  return { object: '{}', array: '[]', boolean: 'true' }[type ?? ''] ?? '…';
}

const comment = (text: string): string[] =>
  (text.match(new RegExp(`\\S.{0,${columns}}(?=\\s|$)|\\S+`, 'g')) ?? []).map((line) => `# ${line}`);
