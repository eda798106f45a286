import { type KubeObject, labels } from '../kube/object.ts';
import { secretsIn } from './secrets.ts';

/**
 * Who was given a secret may quote it: a container in its last words, an API server or a webhook in its refusal. Such
 * texts are for people, and are cleaned where they are read; nothing else is ever searched for secrets.
 */

/** Shorter ones are only looked for where a value is quoted as such: a text would be torn at every other word. */
const isFoundAnywhere = (writing: string): boolean => writing.length >= 8;

/** The text without the secrets that stand in `given`. `publicNames` are no secrets, whatever has them as its value. Pure. */
export function withoutSecrets(text: string, given: unknown, publicNames: string[]): string {
  const patterns = secretsIn(given)
    .flatMap(writingsOf)
    .filter((writing) => !publicNames.includes(writing))
    .sort((one, other) => other.length - one.length)
    .map(patternOf);
  return patterns.length === 0 ? text : text.replace(new RegExp(patterns.join('|'), 'g'), '(secret)');
}

/** How a secret may stand in a text: as it is, line by line, and escaped as in JSON. */
function writingsOf(secret: string): string[] {
  const lines = secret.split('\n').map((line) => line.trim());
  return [secret, JSON.stringify(secret).slice(1, -1), ...lines.filter(isFoundAnywhere)];
}

function patternOf(writing: string): string {
  const literal = literalOf(writing);
  if (!isFoundAnywhere(writing)) return `(?<=[='"])${literal}(?!\\w)`;
  // What is part of a longer name is another word: "production" in "production-db-1".
  return /^[a-z0-9.-]+$/.test(writing) ? `(?<![a-z0-9][.-])${literal}(?![.-][a-z0-9])` : literal;
}

const literalOf = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** In bytes: of a longer log, a kubelet keeps the end (`FallbackToLogsOnError`). */
const longestLog = 2048;

interface Variable {
  name?: string;
  valueFrom?: { secretKeyRef?: object };
}

/** The values of the variables that Quorate itself gives a member, such as its data folder. They come before the user's. */
function ownValues({ metadata, spec }: KubeObject): string[] {
  const { containers = [] } = (spec ?? {}) as { containers?: { name: string; env?: Variable[] }[] };
  const { env = [] } = containers.find(({ name }) => name === metadata.labels?.[labels.engine]) ?? {};
  const [, count = 0] =
    /"ownVariables":(\d+)/.exec(metadata.annotations?.['quorate.io/made-with'] ?? '') ?? [];
  const others = secretsIn({ env: env.slice(Number(count)) });
  return secretsIn({ env: env.slice(0, Number(count)) }).filter((value) => !others.includes(value));
}

/** A pod whose containers' last words hold no secret of their environment. Pure. */
export function withCleanLastWords(pod: KubeObject): KubeObject {
  const { spec, status, metadata } = pod as KubeObject & { spec?: { containers?: { env?: Variable[] }[] } };
  if (status === undefined) return pod;
  const publicNames = [metadata.namespace ?? '', metadata.labels?.[labels.cluster] ?? ''];
  const variables = (spec?.containers ?? []).flatMap(({ env }) => env ?? []);
  const kept = variables.flatMap(({ name, valueFrom }) => (valueFrom?.secretKeyRef && name ? [name] : []));
  /** Of a value in a Secret nothing is known here but the name of its variable. */
  const withoutUnknown = (line: string) => {
    const name = kept.find((each) => new RegExp(`(?<!\\w)${literalOf(each)}(?!\\w)`).test(line));
    return name === undefined ? line : `(a line about ${name}, which is secret)`;
  };
  const clean = (words: string) => {
    // A first line that is cut may begin within a secret.
    const lines = words.split('\n').slice(Buffer.byteLength(words) < longestLog ? 0 : 1);
    return withoutSecrets(lines.map(withoutUnknown).join('\n'), spec, [...publicNames, ...ownValues(pod)]);
  };
  const cleaned = JSON.stringify(status, (field, value) =>
    field === 'terminated' && typeof value?.message === 'string'
      ? { ...value, message: clean(value.message) }
      : value,
  );
  return { ...pod, status: JSON.parse(cleaned) };
}
