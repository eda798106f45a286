import { type ConsumerConfig, type JetStreamManager, StorageType } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { addressOf, type BackupAccess, routeTo } from '../../../sdk/engine.ts';
import { connectAsClient } from '../client/login.ts';
import { ports } from '../rules.ts';
import { type Described, timeout } from './snapshots.ts';

/** Lists streams and consumers, for backups and comparisons. */

export interface SavedStream extends Described {
  /** Absent for a memory stream, which NATS cannot snapshot. */
  file?: string;
  /** The durable consumers. A snapshot includes only those on the stream leader's disk. */
  consumers: ConsumerConfig[];
}

export async function connectToStreams(hosts: string[], access: BackupAccess): Promise<NatsConnection> {
  const { password, otherPassword, tls, foreign } = access;
  const routes = await Promise.all(hosts.map((host) => routeTo(access, host, ports.client)));
  const servers = routes.map(({ host, port }) => addressOf(host, port));
  // All members have the same certificate.
  const trusted = tls && { authority: tls.authority, name: hosts[0] ?? '' };
  // The client's own resolver ignores the pod's search domains and /etc/hosts.
  return connectAsClient(
    { servers, timeout, resolve: false },
    { password, otherPassword, tls: trusted },
    foreign?.username,
  );
}

/** Lists names first, because the stream list omits unresponsive streams. */
export async function streamsOf(manager: JetStreamManager): Promise<SavedStream[]> {
  const streams: SavedStream[] = [];
  for (const name of await Array.fromAsync(manager.streams.names())) {
    const { config, state } = await manager.streams.info(name);
    const file = config.storage === StorageType.File && { file: `stream-${streams.length}.tar.s2` };
    streams.push({ config, state, ...file, consumers: await consumersOf(manager, name) });
  }
  return streams;
}

export const consumersOf = async (manager: JetStreamManager, stream: string): Promise<ConsumerConfig[]> =>
  (await Array.fromAsync(manager.consumers.list(stream))).flatMap(({ config }) =>
    config.durable_name ? config : [],
  );
