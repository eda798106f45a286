import { z } from 'zod';
import { refuseSettings } from '../../members/spec/fields.ts';

/** `spec.config`: Redis' own settings. Pure. */

type Settings = Record<string, unknown>;

/** Of `yes` and `no`, YAML makes true and false. */
const settingValue = z.union([z.string().regex(/^[^"'\n\r]*$/), z.number(), z.boolean()]);

/** Settings that Quorate makes itself; another value would break the cluster, or begin it without its keys. */
const own = [
  ...['port', 'bind', 'dir', 'protected-mode', 'tls-port', 'daemonize', 'supervised', 'include'],
  ...[
    'appendonly',
    'appendfilename',
    'appenddirname',
    'dbfilename',
    'replicaof',
    'slaveof',
    'rename-command',
    'repl-diskless-sync-delay',
  ],
];

/** Whoever reads the resource would read them. */
const secret = ['requirepass', 'masterauth', 'masteruser', 'user', 'aclfile', 'tls-key-file-pass'];

/** What Redis takes only at its start: CONFIG SET calls it immutable (tried with 7.0.15). */
export const startOnly = new Set([
  ...[
    'databases',
    'disable-thp',
    'enable-debug-command',
    'enable-module-command',
    'enable-protected-configs',
  ],
  ...[
    'io-threads',
    'io-threads-do-reads',
    'loadmodule',
    'logfile',
    'pidfile',
    'rdbchecksum',
    'set-proc-title',
  ],
  ...['socket-mark-id', 'syslog-enabled', 'syslog-facility', 'syslog-ident', 'tcp-backlog', 'unixsocket'],
  ...['unixsocketperm', 'always-show-logo', 'server_cpulist', 'bio_cpulist', 'bgsave_cpulist'],
  'aof_rewrite_cpulist',
]);

/** Those by which one primary and its replicas are held together. */
const ownOfPrimary =
  /^(min-(replicas|slaves)-|(replica|slave)-(announce|read-only)|repl-(ping|diskless-sync-delay))/;

/** Those by which members speak TLS with the certificate that Quorate makes. */
const ownOfTls =
  /^tls-(auth-clients|cluster|replication|ca-cert-(file|dir)|(client-)?(cert-file|key-file(-pass)?))\b/;

const refuse =
  (names: RegExp) =>
  (settings: Settings, context: z.RefinementCtx): void => {
    for (const name of Object.keys(settings).filter((each) => names.test(each)))
      context.addIssue({ code: 'custom', path: ['config', name], message: isOwn });
  };

export const checkForPrimary = refuse(ownOfPrimary);
export const checkForTls = refuse(ownOfTls);

/** A text of settings without them. */
const without =
  (names: RegExp) =>
  (text: string): string =>
    text
      .split('\n')
      .filter((line) => !names.test(line))
      .join('\n');

export const forPrimary = without(ownOfPrimary);
export const forTls = without(ownOfTls);

const isOwn = 'Quorate sets this itself: remove it';

export const checkSettings = refuseSettings(problemOf);

function problemOf(name: string, value: unknown): string | undefined {
  if (own.includes(name) || name.startsWith('cluster-')) return isOwn;
  if (secret.includes(name)) return 'no password may stand here: remove it';
  if (!/^[a-z0-9_-]+$/.test(name)) return 'is no setting of Redis';
  if (settingValue.safeParse(value).success) return undefined;
  return 'must be a text without quotes and line breaks, a number, true or false';
}

const textOf = (value: unknown): string =>
  typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value);

/** These take several values. Of all others, a text with spaces is one. */
const lists =
  /^(save|client-output-buffer-limit|oom-score-adj-values|latency-tracking-info-percentiles|shutdown-on-sig(int|term)|loadmodule|rdma-bind)$/;

const isOneText = (name: string, text: string): boolean => /\s/.test(text) && !lists.test(name);

/** As redis.conf has them. */
export const configText = (settings: Settings = {}): string =>
  Object.entries(settings)
    .map(([name, value]) => {
      const text = textOf(value);
      return `${name} ${text === '' || isOneText(name, text) ? `"${text.replaceAll('\\', '\\\\')}"` : text}\n`;
    })
    .sort()
    .join('');

/** The settings of such a text, by name. */
export const settingsOf = (text: string): Map<string, string> =>
  new Map(
    text
      .split('\n')
      .filter((line) => line !== '' && !line.startsWith('#'))
      .map((line) => {
        const [name = '', ...words] = line.split(' ');
        return [
          name,
          words.join(' ').replace(/^"(.*)"$/, (_, quoted: string) => quoted.replaceAll('\\\\', '\\')),
        ];
      }),
  );
