import { createHash } from 'node:crypto';
import { portFor, sentinelPort } from '../ports.ts';
import { Line, type Reply } from '../resp.ts';
import type { SentinelSettings } from './settings.ts';
import type { View } from './watch.ts';

/**
 * What Sentinel says about the servers. Every address is that of a Service, which Quorate points at the primary. So an answer cannot
 * be stale, not even that of a member which is cut off, and the certificate covers it. Pure.
 */

export interface Asked {
  settings: SentinelSettings;
  view: View;
  /** The client has come with TLS, so it gets the members' TLS port. */
  isSecure: boolean;
}

/** A field of the primary, by which an adoption tells this endpoint from the source's Sentinels. */
export const managedField = 'managed-by';

/** The release whose Sentinel commands are answered. */
export const sentinelVersion = '7.0.0';

export const refusal = (text: string): Line => new Line(text, true);

const changing =
  /^(failover|set|monitor|remove|reset|config|flushconfig|simulate-failure|is-(master|primary)-down-by-addr)$/;

const idOf = (host: string, port: number): string =>
  createHash('sha1').update(`${host}:${port}`).digest('hex');

function instance(host: string, port: number, flags: string, more: Record<string, string | number>): Reply {
  const fields = { name: `${host}:${port}`, ip: host, port, runid: idOf(host, port), flags, ...more };
  return new Map(Object.entries(fields).map(([name, value]) => [name, String(value)]));
}

const replicaHosts = ({ settings: { replicaHost }, view }: Asked): string[] =>
  replicaHost !== undefined && view.hasReplica ? [replicaHost] : [];

/** A client that subscribes at both has a connection that outlives the primary's node. */
const sentinelHosts = (asked: Asked): string[] => [asked.settings.primaryHost, ...replicaHosts(asked)];

function primaryOf(asked: Asked): Reply {
  const { settings, view, isSecure } = asked;
  return instance(settings.primaryHost, portFor(isSecure), view.isDown ? 's_down,o_down,master' : 'master', {
    name: settings.masterName,
    'role-reported': 'master',
    'config-epoch': 0,
    'num-slaves': replicaHosts(asked).length,
    'num-other-sentinels': sentinelHosts(asked).length,
    quorum: 1,
    [managedField]: 'quorate',
  });
}

const replicasOf = (asked: Asked): Reply =>
  replicaHosts(asked).map((host) =>
    instance(host, portFor(asked.isSecure), 'slave', {
      'role-reported': 'slave',
      'master-link-status': 'ok',
      'master-host': asked.settings.primaryHost,
      'master-port': portFor(asked.isSecure),
      'slave-priority': 100,
    }),
  );

/** The reply to `SENTINEL subcommand name`. Valkey's clients may say "primary". */
export function sentinelReply(asked: Asked, [subcommand = '', name]: string[]): Reply {
  const { masterName, primaryHost } = asked.settings;
  const ifKnown = (reply: Reply): Reply =>
    name === masterName ? reply : refusal('ERR No such master with that name');
  const word = subcommand.toLowerCase();
  switch (word) {
    case 'get-master-addr-by-name':
    case 'get-primary-addr-by-name':
      return name === masterName ? [primaryHost, String(portFor(asked.isSecure))] : null;
    case 'masters':
    case 'primaries':
      return [primaryOf(asked)];
    case 'master':
    case 'primary':
      return ifKnown(primaryOf(asked));
    case 'replicas':
    case 'slaves':
      return ifKnown(replicasOf(asked));
    case 'sentinels':
      return ifKnown(sentinelHosts(asked).map((host) => instance(host, sentinelPort, 'sentinel', {})));
    case 'myid':
      return idOf(primaryHost, sentinelPort);
    default:
      return refusal(
        changing.test(word)
          ? `ERR SENTINEL ${word.toUpperCase()} is refused: Quorate decides failovers. Run "quorate switchover", or edit the Redis resource`
          : `ERR unknown subcommand '${subcommand.slice(0, 64)}'`,
      );
  }
}

export function infoOf(asked: Asked): string {
  const { settings, view, isSecure } = asked;
  const primary = [
    `name=${settings.masterName}`,
    `status=${view.isDown ? 'odown' : 'ok'}`,
    `address=${settings.primaryHost}:${portFor(isSecure)}`,
    `slaves=${replicaHosts(asked).length}`,
    `sentinels=${sentinelHosts(asked).length + 1}`,
  ];
  return [
    ...[
      '# Server',
      `redis_version:${sentinelVersion}`,
      'redis_mode:sentinel',
      `tcp_port:${sentinelPort}`,
      '',
    ],
    ...['# Sentinel', 'sentinel_masters:1', 'sentinel_tilt:0', `master0:${primary.join()}`, ''],
  ].join('\r\n');
}

export const switchChannel = '+switch-master';

/** The old and the new address, which are the same. */
export function switchMessage({ settings, isSecure }: Asked): string {
  const address = `${settings.primaryHost} ${portFor(isSecure)}`;
  return `${settings.masterName} ${address} ${address}`;
}
