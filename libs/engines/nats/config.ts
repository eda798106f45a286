import type { z } from 'zod';

/** Validates and renders `spec.config`. Pure. */

type Settings = Record<string, unknown>;

/** Managed by Quorate, with nats-server's other names for them: identity, listeners, storage, logins and the log's destination. */
const own =
  /^(server_name|listen|host|net|port|https?(_port|_base_path)?|monitor_port|store_?dir|log_?file|remote_syslog|syslog|tls|allow_non_tls|accounts|authorization|no_sys_acc|no_system_account|no_system|system(_account)?|default_sentinel|operators?|roots?|root_operators?|trusted(_keys)?|(accounts?_)?resolver.*|gateway|jetstream\.(store(_?dir)?|enabled?|max_file(_store)?|max_store|sync|extension_hint))(\.|$)/;

/** The other settings of the routes decide whether the members find and trust each other. */
const ofCluster =
  /^cluster\.(no_advertise|connect_retries|connect_backoff|compression|ping_interval|ping_max|write_deadline)(\.|$)/;

/** Anyone who can read the resource could read these. The last two would also encrypt the streams for good. */
const secret =
  /(^|\.)(pass|password|token|secret|seed|nkey)$|^jetstream\.(key|ek|(prev_)?encryption_key|prev_key|prev_ek|tpm)(\.|$)/;

/** Quorate's start script has these blocks too, and NATS reads only the last of one name. */
const blocks = ['jetstream', 'cluster'];

const isBlock = (value: unknown): value is Settings =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function problemOf(path: string[], value: unknown): string | undefined {
  const [name, last = ''] = [path.join('.'), path.at(-1)];
  // NATS ignores the case of a name, so another spelling would get past these checks.
  const isChecked = path.length === 1 || blocks.includes(path[0] ?? '');
  if (isChecked && !/^[a-z][a-z0-9_]*$/.test(last))
    return 'is not a NATS setting: use lower case, and nest the blocks';
  // NATS knows no escapes in a name.
  if (/["\\]|[^ -~]/.test(last)) return 'is not a NATS setting';
  if (
    own.test(name) ||
    /^(include|no_auth_user)$/i.test(last) ||
    (name.startsWith('cluster.') && !ofCluster.test(name))
  )
    return 'Quorate sets this itself: remove it';
  if (secret.test(name.toLowerCase()) || (typeof value === 'string' && /:\/\/[^/]*@/.test(value)))
    return 'credentials are not allowed here: mount a file with spec.pod.volumes, or remove it';
  if (blocks.includes(name) && !isBlock(value)) return 'must be a map of settings';
  return value === null ? 'must have a value' : undefined;
}

export function checkSettings(settings: Settings, context: z.RefinementCtx): void {
  const check = (path: string[], value: unknown): void => {
    const message = problemOf(path, value);
    if (message !== undefined) context.addIssue({ code: 'custom', path, message });
    else if (Array.isArray(value)) for (const each of value) check(path, each);
    else if (isBlock(value)) for (const [name, each] of Object.entries(value)) check([...path, name], each);
  };
  for (const [name, value] of Object.entries(settings)) check([name], value);
}

/** NATS expands no variable in a quoted string, and knows `\x` but not JSON's `\u`. */
const quoted = (text: string): string =>
  `"${text.replace(/["\\]|[^ -\uffff]/g, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`;

/** A size such as 8MB is a number to NATS, and must not be quoted. */
function textOf(value: unknown): string {
  if (Array.isArray(value)) return `[ ${value.map(textOf).join(', ')} ]`;
  if (isBlock(value))
    return `{ ${linesOf(value, (name) => (/^\w+$/.test(name) ? name : JSON.stringify(name))).join(', ')} }`;
  return typeof value === 'string' && !/^\d+[KMGT](i?B|i)?$/.test(value) ? quoted(value) : String(value);
}

const linesOf = (settings: Settings, keyOf: (name: string) => string): string[] =>
  Object.entries(settings)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${keyOf(name)}: ${textOf(value)}`);

/** One setting per line. Those of the `blocks` begin with `jetstream.` or `cluster.`, for pod/start.sh. */
export function configText(settings: Settings = {}): string {
  const flat = Object.entries(settings).flatMap(([name, value]): [string, unknown][] =>
    blocks.includes(name) && isBlock(value)
      ? Object.entries(value).map(([inner, each]) => [`${name}.${inner}`, each])
      : [[name, value]],
  );
  return linesOf(Object.fromEntries(flat), String)
    .map((line) => `${line}\n`)
    .join('');
}
