import { createHmac } from 'node:crypto';

/**
 * Secrets are known by their place: the value of each environment variable, in any list or map under `env` or a name that
 * ends in `Env`, and the data of a Secret. Whatever looks after a cluster works with them as they are. Only what is kept or
 * sent is a redacted copy.
 */

/** Annotations with a copy of the spec, as text. */
const specCopies = ['kubectl.kubernetes.io/last-applied-configuration', 'quorate.io/accepted-spec'];

/**
 * A copy of plain JSON with a token in place of each secret: the same for the same value, so that a change still
 * shows. Without the key of the digest nobody can try out guesses against it. An empty value is no secret. Pure.
 */
export function redact<Json>(json: Json, digestKey: string): Json {
  return replaceSecrets(json, (secret) => secret && tokenOf(secret, digestKey)) as Json;
}

/** The other way round: where a secret's place has a token that `redact` made of a secret of `original`, that secret again. Pure. */
export function unredact<Json>(json: Json, original: unknown, digestKey: string): Json {
  const secrets = new Map(secretsIn(original).map((secret) => [tokenOf(secret, digestKey), secret]));
  return replaceSecrets(json, (text) => secrets.get(text) ?? text) as Json;
}

const tokenOf = (secret: string, digestKey: string): string =>
  `(secret ${digestOf(digestKey, 'the id of the key').slice(0, 4)}-${digestOf(digestKey, secret).slice(0, 16)})`;

const digestOf = (digestKey: string, text: string): string =>
  createHmac('sha256', digestKey).update(text).digest('hex');

/**
 * Whether two texts are the same as far as their tokens tell: one of another key, such as each process takes that was
 * given none, says nothing about the secret, and cannot be compared with a text that is not hidden either.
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
  const isSecret = (json as { kind?: unknown } | null)?.kind === 'Secret';
  return mapFields(json, (value, field) => {
    if (specCopies.includes(field)) return undefined;
    if (isSecret && (field === 'data' || field === 'stringData')) return replaceAll(value, replace);
    if (!/^env$|Env$/.test(field) || typeof value !== 'object') return replaceSecrets(value, replace);
    // A map is a mistake, but no schema keeps it out of the values of a Preset.
    return Array.isArray(value)
      ? value.map((variable) => replaceInVariable(variable, replace))
      : replaceAll(value, replace);
  });
}

/** All that a variable has is its value, but for its name and where else the value is. */
function replaceInVariable(variable: unknown, replace: Replace): unknown {
  if (typeof variable !== 'object') return replaceAll(variable, replace);
  return mapFields(variable, (value, field) =>
    field === 'name' || field === 'valueFrom' ? value : replaceAll(value, replace),
  );
}

/** Whatever it is, it keeps its type, so that a schema judges the copy as it does the original. */
function replaceAll(json: unknown, replace: Replace): unknown {
  if (typeof json === 'string') return replace(json);
  if (typeof json === 'number') return 0;
  return mapFields(json, (value) => replaceAll(value, replace));
}

/** A copy with every part mapped; a field that becomes `undefined` is left out. */
function mapFields(json: unknown, map: (value: unknown, field: string) => unknown): unknown {
  if (Array.isArray(json)) return json.map((value) => map(value, ''));
  if (typeof json !== 'object' || json === null) return json;
  const fields = Object.entries(json).map(([field, value]) => [field, map(value, field)]);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}
