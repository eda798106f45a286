import { z } from 'zod';
import { sortedJson } from '../../reconciler/digest.ts';

/** `spec.config`: MongoDB's own settings, as its configuration file has them. Pure. */

type Settings = Record<string, unknown>;

/** Settings that Quorate makes itself, by their paths; with others, members would lose each other or their data. */
const own =
  /^(net\.(port|bindIp|bindIpAll|ipv6|unixDomainSocket|tls|ssl)|storage\.(dbPath|directoryPerDB|engine|inMemory)|security\.(keyFile|authorization|clusterAuthMode|transitionToAuth)|replication|sharding|processManagement|systemLog\.(destination|path|syslogFacility))(\.|$)/;

/** A restart in order lets clients move on for so long, in milliseconds, before it ends their connections. */
const quiesceMs = 1000;
export const quiesceSetting = 'shutdownTimeoutMillisForSignaledShutdown';

export function checkSettings(settings: Settings, context: z.RefinementCtx): void {
  for (const [path, value] of pathsOf(settings)) {
    const problem = own.test(path.join('.'))
      ? 'Quorate sets this itself: remove it'
      : /password/i.test(path.at(-1) ?? '')
        ? 'no password may stand here: remove it'
        : z.union([z.string(), z.number(), z.boolean(), z.array(z.unknown())]).safeParse(value).success
          ? undefined
          : 'must have a value';
    if (problem !== undefined) context.addIssue({ code: 'custom', path, message: problem });
  }
}

/** Each value with its path; a key may have dots, as in `{storage.journal: {…}}`. */
const pathsOf = (settings: Settings, above: string[] = []): [path: string[], value: unknown][] =>
  Object.entries(settings).flatMap(([name, value]) =>
    typeof value === 'object' && value !== null && !Array.isArray(value) && Object.keys(value).length > 0
      ? pathsOf(value as Settings, [...above, name])
      : [[[...above, name], value]],
  );

/** As mongod.conf has them: it is YAML, so JSON will do. */
export function configText({ setParameter, ...settings }: Settings = {}): string {
  const parameters = {
    [quiesceSetting]: quiesceMs,
    // By default a member whose disk does not answer goes on leading.
    watchdogPeriodSeconds: 60,
    ...(setParameter as Settings | undefined),
  };
  return `${sortedJson({ ...settings, setParameter: parameters })}\n`;
}

/** What a process begins with: the first line of such a text. Those after it are for Quorate. */
export const settingsIn = (text: string): Settings => JSON.parse(text.split('\n')[0] || '{}') as Settings;

/** The same text with more in this section. */
export function withSetting(text: string, section: string, more: Settings): string {
  const settings = settingsIn(text);
  const [, ...rest] = text.split('\n');
  const changed = { ...settings, [section]: { ...(settings[section] as Settings | undefined), ...more } };
  return [sortedJson(changed), ...rest].join('\n');
}

/** What a server must be told that makes the data files: another one does not start with them otherwise. */
export const layoutFlags = (settings: Settings = {}): string[] =>
  pathsOf(settings).some(
    ([path, value]) =>
      path.join('.') === 'storage.wiredTiger.engineConfig.directoryForIndexes' && String(value) === 'true',
  )
    ? ['--wiredTigerDirectoryForIndexes']
    : [];
