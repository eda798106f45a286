import { randomBytes } from 'node:crypto';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { entriesOf } from '../../../libs/members/objects/secret.ts';
import { withoutSecrets } from '../../../libs/reconciler/quoted-secrets.ts';
import { redact } from '../../../libs/reconciler/secrets.ts';

/** Removes secrets from a bug report. Unlike a record, it has logs, so every text in it is searched. */

const hidden = '(secret)';

/** Anything shorter would match in ordinary words. */
const shortest = 4;

/** The entries of a binding Secret that every log and object mentions. */
const publicEntries =
  /^(type|host|port|username|database|ssl|sslmode|sslrootcert|contact-points|bootstrap-servers|cluster\.nodes)$/;

/** The name of a setting whose value is a credential. */
const credentialName = /(passw(or)?d|pass|token|secret[-_.]?key|jaas\.config)$/i;

/** Credentials that no Secret holds. The first group of each is kept. */
const patterns = [
  /((?:passw(?:or)?d|token|secret[-_.]?key)["']?\s*[=:]\s*)(?:"[^"]*"|'[^']*'|[^\s,;&"']+)/gi,
  /((?:password|identified(?: with \w+)? (?:by|as))\s+E?)'(?:[^']|'')*'/gi,
  /(\w:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g,
  // An incident quotes an edit as `field before → after`, and no Secret or spec has the former value any more.
  /((?:passw(?:or)?d|pass|token|secret[-_.]?key|jaas\.config) )[^→]{0,100}(?= → )/gi,
];

export const mapTexts = (
  json: unknown,
  map: (text: string, path: string[]) => string,
  path: string[] = [],
): unknown => {
  if (typeof json === 'string') return map(json, path);
  if (Array.isArray(json)) return json.map((each) => mapTexts(each, map, path));
  if (typeof json !== 'object' || json === null) return json;
  return Object.fromEntries(
    Object.entries(json).map(([field, each]) => [field, mapTexts(each, map, [...path, field])]),
  );
};

function textsIn(json: unknown, isWanted: (path: string[]) => boolean): string[] {
  const found = new Set<string>();
  mapTexts(json, (text, path) => {
    if (isWanted(path)) found.add(text);
    return text;
  });
  return [...found];
}

/** The Secrets that these specs refer to, as `secret: NAME`, `secretName: NAME` or `…Secret…: { name }`. */
export const secretNamesIn = (specs: unknown[]): string[] =>
  textsIn(
    specs,
    (path) => /secret/i.test(path.at(path.at(-1) === 'name' ? -2 : -1) ?? '') && path.at(-1) !== 'key',
  );

/** An incident shortens a long value or message with "…", which may leave the beginning of a secret. */
function withoutBeginnings(text: string, writings: readonly string[]): string {
  const parts = text.split('…');
  const cleaned = parts.slice(0, -1).map((part) => {
    for (const writing of writings)
      for (let length = Math.min(writing.length, part.length); length >= shortest; length--)
        if (part.endsWith(writing.slice(0, length))) return `${part.slice(0, -length)}${hidden}`;
    return part;
  });
  return [...cleaned, ...parts.slice(-1)].join('…');
}

export function redactReport<Report>(
  report: Report,
  resource: KubeObject | undefined,
  secrets: KubeObject[],
): Report {
  const values = [
    ...secrets.flatMap((secret) =>
      Object.entries(entriesOf(secret)).flatMap(([name, value]) =>
        publicEntries.test(name) ? [] : (value ?? []),
      ),
    ),
    ...textsIn(resource?.['spec'], (path) => credentialName.test(path.at(-1) ?? '')),
  ];
  const writings = values
    .flatMap((value) => [
      ...[
        value,
        JSON.stringify(value).slice(1, -1),
        encodeURIComponent(value),
        Buffer.from(value).toString('base64'),
      ],
      ...value.split('\n').map((line) => line.trim()),
    ])
    .filter((writing) => writing.length >= shortest)
    .sort((a, b) => b.length - a.length);
  const { namespace = '', name = '' } = resource?.metadata ?? {};
  const clean = (text: string): string => {
    const known = writings.reduce((left, writing) => left.replaceAll(writing, hidden), text);
    const unquoted = withoutSecrets(withoutBeginnings(known, writings), resource?.['spec'], [
      namespace,
      name,
    ]);
    return patterns.reduce((left, pattern) => left.replace(pattern, `$1${hidden}`), unquoted);
  };
  // The key is discarded, so a digest cannot be used to verify a guessed secret.
  return mapTexts(redact(report, randomBytes(32).toString('hex')), clean) as Report;
}
