import { JetStreamApiError, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { servers } from '../../../libs/engines/nats/local-programs.ts';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

const [older = '', newer = ''] = Object.keys(servers.releases);

/** Clients publish to one stream with three replicas. */
export const natsLifecycle: Lifecycle = {
  engine: 'nats',
  spec: { version: older, members: 3, storage: { size: '1Gi' }, pod: { env: canaryEnvironment } },
  members: 3,
  growth: { spec: { members: 5 }, members: 5, back: { members: 3 } },
  copy: { spec: { members: 4 }, members: 4 },
  upgrade: { spec: { version: newer }, version: newer },
  port: 4222,
  connect: connectStream,
  leader: 'leader',
};

const stream = 'writes';

/** The NATS error code for a deleted message. */
const noMessage = 10037;

function connectStream(endpoint: string, options: Parameters<Lifecycle['connect']>[1]): Store {
  const { timeoutMs: timeout, tls, password: pass } = options;
  const trusted = tls && { tls: { ca: tls.authority, servername: tls.name } };
  const opened = (async () => {
    const client = await connect({
      servers: endpoint,
      timeout,
      reconnect: false,
      ignoreClusterUpdates: true,
      ...trusted,
      ...(pass !== undefined && { user: 'app', pass }),
    });
    try {
      const manager = await jetstreamManager(client, { timeout });
      await manager.streams.add({ name: stream, subjects: [`${stream}.>`], num_replicas: 3 });
      return { client, manager, publisher: jetstream(client, { timeout }) };
    } catch (error) {
      await client.close();
      throw error;
    }
  })();
  // Each call reports the error.
  opened.catch(() => undefined);
  const numbers = new Map<string, number>();

  return {
    async put(key, value) {
      const { publisher } = await opened;
      numbers.set(key, (await publisher.publish(`${stream}.${key}`, value)).seq);
    },
    async delete(key) {
      const { manager } = await opened;
      await manager.streams.deleteMessage(stream, numbers.get(key) ?? 0);
    },
    async range(prefix) {
      const { manager } = await opened;
      const { state, cluster } = await manager.streams.info(stream);
      const copies = cluster?.replicas?.filter(({ current }) => current).length;
      if (copies !== 2)
        throw new Error(`beside its leader ${copies} members have the whole stream, and not 2`);
      const found: { key: string; value: string }[] = [];
      // The stream leader responds, so no acknowledged message is missing.
      const read = async (seq: number) => {
        const message = await manager.streams.getMessage(stream, { seq }).catch((error: unknown) => {
          if (error instanceof JetStreamApiError && error.code === noMessage) return null;
          throw error;
        });
        const key = message?.subject.slice(stream.length + 1);
        if (message && key?.startsWith(prefix)) found.push({ key, value: message.string() });
      };
      for (let seq = state.first_seq; seq <= state.last_seq; seq += 100) {
        const some = Array.from(
          { length: Math.min(100, state.last_seq - seq + 1) },
          (_, index) => seq + index,
        );
        await Promise.all(some.map(read));
      }
      return found;
    },
    close: () => void opened.then(({ client }) => client.close()).catch(() => undefined),
  };
}
