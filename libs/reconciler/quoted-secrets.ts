import { type KubeObject, labels } from '../kube/object.ts';
import { secretsIn } from './secrets.ts';

/**
 * A termination message, or a rejection by the API server or a webhook, can quote a secret. These texts are scrubbed
 * when they are read. Nothing else is searched for secrets.
 */

/** Shorter secrets match only as quoted values, or they would match ordinary words. */
const isFoundAnywhere = (writing: string): boolean => writing.length >= 8;

/** Removes the secrets of `given` from the text. `publicNames` are never treated as secrets. Pure. */
export function withoutSecrets(text: string, given: unknown, publicNames: string[]): string {
  const patterns = secretsIn(given)
    .flatMap(writingsOf)
    .filter((writing) => !publicNames.includes(writing))
    .sort((one, other) => other.length - one.length)
    .map(patternOf);
  return patterns.length === 0 ? text : text.replace(new RegExp(patterns.join('|'), 'g'), '(secret)');
}

/** A secret can appear verbatim, line by line, or JSON-escaped. */
function writingsOf(secret: string): string[] {
  const lines = secret.split('\n').map((line) => line.trim());
  return [secret, JSON.stringify(secret).slice(1, -1), ...lines.filter(isFoundAnywhere)];
}

function patternOf(writing: string): string {
  const literal = RegExp.escape(writing);
  if (!isFoundAnywhere(writing)) return `(?<=[='"])${literal}(?!\\w)`;
  // Do not match within a longer name, e.g. "production" in "production-db-1".
  return /^[a-z0-9.-]+$/.test(writing) ? `(?<![a-z0-9][.-])${literal}(?![.-][a-z0-9])` : literal;
}

/** The kubelet keeps only this many bytes from the end of a log (`FallbackToLogsOnError`). */
const longestLog = 2048;

interface Variable {
  name?: string;
  valueFrom?: { secretKeyRef?: object };
}

/** Values of the variables that Quorate sets, e.g. the data directory. They precede the user's variables. */
function ownValues({ metadata, spec }: KubeObject): string[] {
  const { containers = [] } = (spec ?? {}) as { containers?: { name: string; env?: Variable[] }[] };
  const { env = [] } = containers.find(({ name }) => name === metadata.labels?.[labels.engine]) ?? {};
  const [, count = 0] =
    /"ownVariables":(\d+)/.exec(metadata.annotations?.['quorate.io/made-with'] ?? '') ?? [];
  const others = secretsIn({ env: env.slice(Number(count)) });
  return secretsIn({ env: env.slice(0, Number(count)) }).filter((value) => !others.includes(value));
}

/** Scrubs secrets in the environment from the pod's termination messages. Pure. */
export function withRedactedMessages(pod: KubeObject): KubeObject {
  const { spec, status, metadata } = pod as KubeObject & { spec?: { containers?: { env?: Variable[] }[] } };
  if (status === undefined || !JSON.stringify(status).includes('"terminated"')) return pod;
  const publicNames = [metadata.namespace ?? '', metadata.labels?.[labels.cluster] ?? ''];
  const variables = (spec?.containers ?? []).flatMap(({ env }) => env ?? []);
  const kept = variables.flatMap(({ name, valueFrom }) => (valueFrom?.secretKeyRef && name ? [name] : []));
  /** For a value from a Secret, only the variable's name is known. */
  const withoutUnknown = (line: string) => {
    const name = kept.find((each) => new RegExp(`(?<!\\w)${RegExp.escape(each)}(?!\\w)`).test(line));
    return name === undefined ? line : `(a line about ${name}, which is secret)`;
  };
  const clean = (words: string) => {
    // A truncated first line may start inside a secret.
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
