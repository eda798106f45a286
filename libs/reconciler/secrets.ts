import { createHmac } from 'node:crypto';

/**
 * Secrets are identified by location: the data of a Secret, and every variable value in a list or map named `env` or
 * `…Env`. Reconciles use the real values. Everything stored or sent is redacted.
 */

/** Annotations with a copy of the spec, as text. */
const specCopies = [
  'kubectl.kubernetes.io/last-applied-configuration',
  'quorate.io/accepted-spec',
  'quorate.io/rollout',
];

/**
 * Replaces each non-empty secret with a keyed digest. Changes stay visible, but guesses cannot be tested without the
 * key. Pure.
 */
export function redact<Json>(json: Json, digestKey: string): Json {
  return replaceSecrets(json, (secret) => secret && tokenOf(secret, digestKey)) as Json;
}

/** Reverses `redact` for the secrets that occur in `original`. Pure. */
export function unredact<Json>(json: Json, original: unknown, digestKey: string): Json {
  const secrets = new Map(secretsIn(original).map((secret) => [tokenOf(secret, digestKey), secret]));
  return replaceSecrets(json, (text) => secrets.get(text) ?? text) as Json;
}

const tokenOf = (secret: string, digestKey: string): string =>
  `(secret ${digestOf(digestKey, 'the id of the key').slice(0, 4)}-${digestOf(digestKey, secret).slice(0, 16)})`;

const digestOf = (digestKey: string, text: string): string =>
  createHmac('sha256', digestKey).update(text).digest('hex');

/**
 * Compares texts that contain digests. A digest is not comparable with plain text, or with one made with another key,
 * e.g. a process's random key.
 */
export function isSameText(one: string, other: string): boolean {
  return one === other || (one !== '' && other !== '' && keyIdOf(one) !== keyIdOf(other));
}

const keyIdOf = (text: string): string | undefined =>
  /^\(secret ([0-9a-f]{4})-[0-9a-f]{16}\)$/.exec(text)?.[1];

/** All secrets that stand in plain JSON. Pure. */
export function secretsIn(json: unknown): string[] {
  const found = new Set<string>();
  replaceSecrets(json, (secret) => {
    found.add(secret);
    return secret;
  });
  found.delete('');
  return [...found];
}

type Replace = (secret: string) => string;

function replaceSecrets(json: unknown, replace: Replace): unknown {
  if (typeof json !== 'object' || json === null) return json;
  const isSecret = (json as { kind?: unknown }).kind === 'Secret';
  return mapFields(json, (value, field) => {
    if (specCopies.includes(field)) return undefined;
    if (isSecret && (field === 'data' || field === 'stringData')) return replaceAll(value, replace);
    if (typeof value !== 'object' || (field !== 'env' && !field.endsWith('Env')))
      return replaceSecrets(value, replace);
    // A map is invalid here, but no schema keeps it out of a Preset's values.
    return Array.isArray(value)
      ? value.map((variable) => replaceInVariable(variable, replace))
      : replaceAll(value, replace);
  });
}

/** Every field except the name and the value's source counts as secret. */
function replaceInVariable(variable: unknown, replace: Replace): unknown {
  if (typeof variable !== 'object') return replaceAll(variable, replace);
  return mapFields(variable, (value, field) =>
    field === 'name' || field === 'valueFrom' ? value : replaceAll(value, replace),
  );
}

/** Preserves types, so that the copy validates like the original. */
function replaceAll(json: unknown, replace: Replace): unknown {
  if (typeof json === 'string') return replace(json);
  if (typeof json === 'number') return 0;
  return mapFields(json, (value) => replaceAll(value, replace));
}

/** A copy with every part mapped; a field that becomes `undefined` is left out. */
function mapFields(json: unknown, map: (value: unknown, field: string) => unknown): unknown {
  if (Array.isArray(json)) return json.map((value) => map(value, ''));
  if (typeof json !== 'object' || json === null) return json;
  // The spread defines every field, also one that is named `__proto__`.
  const copy: Record<string, unknown> = { ...json };
  for (const field of Object.keys(copy)) {
    const value = map(copy[field], field);
    if (value === undefined) delete copy[field];
    else copy[field] = value;
  }
  return copy;
}
