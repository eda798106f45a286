import { JetStreamApiCodes, JetStreamApiError, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { type Binding, type Driver, loadPrefix } from '../driver.ts';
import { loginOf } from './support/login.ts';
import { briefly, connector, onClose, timeoutMs } from './support/scope.ts';
import { dotted, getText, settingsWithout } from './support/settings.ts';

const stream = 'explore';
/** Minutes of load are too many messages to read one by one. */
export const loadSubject = 'load';
const monitoringPort = 8222;

/** The rest of `/varz` is statistics and names. */
const isSetting =
  /^(cluster\.)?(version$|port$|max_|ping_|auth_|tls_(required|verify|timeout)|write_deadline)|^jetstream\.config\./;
/** By default these follow the node's memory and free disk space. */
const omitted = [/^jetstream\.config\.max_(memory|storage)$/];

async function open(binding: Binding): Promise<NatsConnection> {
  const { host, port, auth, tls } = loginOf(binding);
  const connection = await connect({
    servers: `${host}:${port}`,
    ...(auth && { user: auth.username, pass: auth.password }),
    ...(tls && { tls }),
    timeout: timeoutMs,
    reconnect: false,
    // The driver's own resolver knows neither the search list nor the hosts file.
    resolve: false,
  });
  onClose(() => connection.close());
  return connection;
}

export const driver: Driver = {
  connect: connector(async (binding) => {
    const connection = await open(binding);
    const client = jetstream(connection, { timeout: timeoutMs });
    const { streams } = await jetstreamManager(connection, { checkAPI: false, timeout: 15_000 });
    const findStream = () =>
      streams.info(stream).catch((error): undefined => {
        if (!(error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound))
          throw error;
      });
    return {
      async prepare(replicas) {
        if (!(await findStream()))
          await streams.add({ name: stream, subjects: [stream, loadSubject], num_replicas: replicas });
      },
      async write({ key, value }) {
        const { seq } = await client.publish(key.startsWith(loadPrefix) ? loadSubject : stream, value);
        return { slot: String(seq) };
      },
      async remove(slot, value) {
        // After a restore, the sequence number belongs to another message.
        if ((await streams.getMessage(stream, { seq: Number(slot) }))?.string() === value)
          await streams.deleteMessage(stream, Number(slot), false);
      },
      async readAll() {
        const info = await findStream();
        if (!info) return {};
        if (!info.cluster?.leader) throw new Error('the stream has no leader');
        const stored: Record<string, string> = {};
        // The leader answers these. A consumer may be placed on a replica that lags.
        for (const next = { seq: 1, next_by_subj: stream }; next.seq <= info.state.last_seq;) {
          const message = await streams.getMessage(stream, next);
          if (!message) break;
          stored[message.seq] = message.string();
          next.seq = message.seq + 1;
        }
        return stored;
      },
    };
  }),
  role: ({ binding, member }) =>
    briefly(async () => {
      const { streams } = await jetstreamManager(await open(binding), { checkAPI: false });
      return {
        leads: (await streams.info(stream)).cluster?.leader === member.split('.')[0],
        movesFreely: true,
      };
    }),
  async settings({ member }) {
    const varz = JSON.parse(await briefly(() => getText(`http://${member}:${monitoringPort}/varz`)));
    return settingsWithout(
      omitted,
      dotted(varz).filter(([name]) => isSetting.test(name)),
    );
  },
  byHand: {
    'step-down': ({ binding }) =>
      briefly(async () => {
        const subject = `$JS.API.STREAM.LEADER.STEPDOWN.${stream}`;
        const reply = await (await open(binding)).request(subject, '', { timeout: timeoutMs });
        const { error } = reply.json<{ error?: { description: string } }>();
        if (error) throw new Error(error.description);
      }),
  },
};
