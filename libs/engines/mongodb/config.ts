import { z } from 'zod';
import { sortedJson } from '../../reconciler/digest.ts';

/** Validates and renders `spec.config`. */

type Settings = Record<string, unknown>;

/** Managed by Quorate. Another value would disconnect the members or lose their data. */
const own =
  /^(net\.(port|bindIp|bindIpAll|ipv6|unixDomainSocket|tls|ssl)|storage\.(dbPath|directoryPerDB|engine|inMemory)|security\.(keyFile|authorization|clusterAuthMode|transitionToAuth)|replication|sharding|processManagement|systemLog\.(destination|path|syslogFacility))(\.|$)/;

/** How long a graceful shutdown lets clients move away before it closes their connections. */
const quiesceMs = 1000;
export const quiesceSetting = 'shutdownTimeoutMillisForSignaledShutdown';

export function checkSettings(settings: Settings, context: z.RefinementCtx): void {
  for (const [path, value] of pathsOf(settings)) {
    const problem = own.test(path.join('.'))
      ? 'Quorate sets this itself: remove it'
      : /password/i.test(path.at(-1) ?? '')
        ? 'passwords are not allowed here: remove it'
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

/** Renders mongod.conf as JSON, which is valid YAML. */
export function configText({ setParameter, ...settings }: Settings = {}): string {
  const parameters = {
    [quiesceSetting]: quiesceMs,
    // Without the watchdog, a primary with a hung disk stays primary.
    watchdogPeriodSeconds: 60,
    ...(setParameter as Settings | undefined),
  };
  return `${sortedJson({ ...settings, setParameter: parameters })}\n`;
}

/** Only the first line is mongod's config. The rest is for Quorate. */
export const settingsIn = (text: string): Settings => JSON.parse(text.split('\n')[0] || '{}') as Settings;

/** Merges settings into one section of a rendered config. */
export function withSetting(text: string, section: string, more: Settings): string {
  const settings = settingsIn(text);
  const [, ...rest] = text.split('\n');
  const changed = { ...settings, [section]: { ...(settings[section] as Settings | undefined), ...more } };
  return [sortedJson(changed), ...rest].join('\n');
}

/** Flags for the mongod that creates the data files. A member does not start on a different layout. */
export const layoutFlags = (settings: Settings = {}): string[] =>
  pathsOf(settings).some(
    ([path, value]) =>
      path.join('.') === 'storage.wiredTiger.engineConfig.directoryForIndexes' && String(value) === 'true',
  )
    ? ['--wiredTigerDirectoryForIndexes']
    : [];
