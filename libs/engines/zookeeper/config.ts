import type { z } from 'zod';
import { propertyLine, propertyProblem } from '../../sdk/plan.ts';

/** Validates and renders `spec.config`. */

type Settings = Record<string, unknown>;

/** Managed by Quorate. Another value would disconnect the members or lose acknowledged writes. */
const own = new Set([
  ...['dataDir', 'dataLogDir', 'clientPort', 'clientPortAddress', 'dynamicConfigFile', 'peerType'],
  ...['reconfigEnabled', 'standaloneEnabled', 'quorumListenOnAllIPs', 'electionAlg', 'electionPortBindRetry'],
  ...['forceSync', 'skipACL', 'configBackwardCompatibilityMode'],
  ...[
    'secureClientPort',
    'secureClientPortAddress',
    'client.portUnification',
    'sslQuorum',
    'portUnification',
  ],
  ...['ssl.clientAuth', 'ssl.quorum.hostnameVerification', 'leaderServes', 'snapshot.trust.empty'],
]);

const isOwn = (name: string): boolean =>
  own.has(name) ||
  /^(server|group|weight|admin|DigestAuthenticationProvider|ssl\.(quorum\.)?(key|trust)Store)\./.test(name);

export function checkSettings(settings: Settings, context: z.RefinementCtx): void {
  for (const [name, value] of Object.entries(settings)) {
    const message = problemOf(name, value);
    if (message !== undefined) context.addIssue({ code: 'custom', path: [name], message });
  }
}

function problemOf(name: string, value: unknown): string | undefined {
  if (isOwn(name)) return 'Quorate sets this itself: remove it';
  if (name === 'jute.maxbuffer')
    return 'is a JVM property: set JAVA_TOOL_OPTIONS in spec.pod.env to -Djute.maxbuffer=…';
  // The start script adds the commands that Quorate needs.
  if (name === '4lw.commands.whitelist')
    return /^([a-z]{4}|\*)(, *([a-z]{4}|\*))*$/.test(String(value))
      ? undefined
      : 'must be a list of four-letter commands, e.g. "stat, cons"';
  if (!/^[A-Za-z][A-Za-z0-9_.]*$/.test(name)) return 'is not a ZooKeeper setting';
  return propertyProblem(value);
}

/** Renders the settings in zoo.cfg format. */
export const configText = (settings: Settings = {}): string =>
  Object.entries(settings)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => propertyLine(name, value))
    .join('');
