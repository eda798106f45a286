import { command } from '../../../libs/engines/zookeeper/client/client.ts';
import { logIn } from '../../../libs/engines/zookeeper/client/sasl.ts';
import {
  int,
  openSession,
  type Session,
  text,
  types,
} from '../../../libs/engines/zookeeper/client/session.ts';
import { servers } from '../../../libs/engines/zookeeper/local-programs.ts';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import { hadLeaderLast } from './leader-last.ts';
import type { Lifecycle } from './lifecycle.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

export const zookeeperLifecycle: Lifecycle = {
  engine: 'zookeeper',
  spec: {
    version: older,
    members: 3,
    storage: { size: '1Gi' },
    pod: {
      env: [
        ...canaryEnvironment,
        { name: 'JAVA_TOOL_OPTIONS', value: '-Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1' },
      ],
    },
  },
  members: 3,
  growth: { spec: { members: 5 }, members: 5, back: { members: 3 } },
  copy: { spec: { members: 3 }, members: 3 },
  isSlow: true,
  upgrade: { spec: { version: newer }, version: newer },
  configChange: {
    config: { maxSessionTimeout: 44_000 },
    isIn: async (endpoint) =>
      (await command(endpoint.replace(/:\d+$/, ''), 'conf', AbortSignal.timeout(3000))).includes(
        'maxSessionTimeout=44000',
      ),
  },
  port: 2181,
  hasTls: true,
  connect: connectServer,
  leader: 'leader',
  also: { 'it is upgraded, one member after another': hadLeaderLast },
};

const everybody = Buffer.concat([int(1), int(31), text('world'), text('anyone')]);

const readAtOnce = 50;

/** ZooKeeper's NoNode error code. */
const noNode = -101;

/** Each value is a znode directly below the root. */
function connectServer(
  endpoint: string,
  { timeoutMs, tls, password }: Parameters<Lifecycle['connect']>[1],
): Store {
  const [host = '', port] = endpoint.split(':');
  const end = new AbortController();
  let opened: Promise<Session> | undefined;
  async function ask(type: number, ...body: Buffer[]): Promise<Buffer | undefined> {
    opened ??= openSession(host, Number(port), end.signal, tls).then(async (session) => {
      if (password !== undefined) await logIn(session, 'app', password);
      return session;
    });
    const timer = setTimeout(() => end.abort(), timeoutMs);
    try {
      const { code, body: found } = await (await opened).request(type, Buffer.concat(body));
      if (code !== 0 && code !== noNode) throw new Error(`error ${code}`);
      return code === 0 ? found : undefined;
    } finally {
      clearTimeout(timer);
    }
  }
  const path = (key: string) => text(`/${encodeURIComponent(key)}`);
  return {
    put: (key, value) => ask(types.create, path(key), text(value), everybody, int(0)),
    delete: (key) => ask(types.delete, path(key), int(-1)),
    async range(prefix) {
      // After the sync, this server has all acknowledged writes.
      await ask(types.sync, text('/'));
      const keys = textsIn(await ask(types.getChildren, text('/'), Buffer.alloc(1))).map(decodeURIComponent);
      const found = keys.filter((key) => key.startsWith(prefix));
      const values: { key: string; value: string }[] = [];
      // In small batches, because each response gets the timeout of a single request.
      for (let from = 0; from < found.length; from += readAtOnce)
        await Promise.all(
          found.slice(from, from + readAtOnce).map(async (key) => {
            const data = await ask(types.getData, path(key), Buffer.alloc(1));
            if (data) values.push({ key, value: data.subarray(4, 4 + data.readInt32BE(0)).toString() });
          }),
        );
      return values;
    },
    close: () => void opened?.then((session) => session.close()).catch(() => undefined),
  };
}

function textsIn(body: Buffer = int(0)): string[] {
  const texts: string[] = [];
  for (let at = 4; texts.length < body.readInt32BE(0); ) {
    const end = at + 4 + body.readInt32BE(at);
    texts.push(body.subarray(at + 4, end).toString());
    at = end;
  }
  return texts;
}
