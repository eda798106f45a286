import { text } from 'node:stream/consumers';
import zookeeper, { type Exception } from 'node-zookeeper-client';
import type { Driver } from '../driver.ts';
import { inBatches } from './support/batches.ts';
import { atMember } from './support/login.ts';
import { briefly, connector } from './support/scope.ts';
import { settingsWithout } from './support/settings.ts';
import { openClient, openSocket } from './support/zookeeper-client.ts';

export const parent = '/explore';
const { NODE_EXISTS, NO_NODE } = zookeeper.Exception;
const omitted = [/^(serverId|server\.\d+|version|dataDirSize|dataLogSize)$/];

type Callback<T> = (error: Error | Exception | null, result: T) => void;

/** `undefined` for the tolerated error code. */
export const call = <T>(request: (done: Callback<T>) => void, tolerated?: number) =>
  new Promise<T | undefined>((resolve, reject) =>
    request((error, result) => {
      if (!error) resolve(result);
      else if ('code' in error && error.code === tolerated) resolve(undefined);
      else reject(new Error(String(error)));
    }),
  );

export const driver: Driver = {
  connect: connector(async (binding) => {
    const client = await openClient(binding);
    const create = (path: string, value: string) =>
      call((done) => client.create(path, Buffer.from(value), done), NODE_EXISTS);
    const entryOf = async (key: string) => [
      key,
      String((await call((done) => client.getData(`${parent}/${key}`, done), NO_NODE)) ?? 'deleted'),
    ];
    return {
      async prepare() {
        await create(parent, '');
      },
      write: async ({ key, value }) =>
        (await create(`${parent}/${key}`, value)) ? { slot: key } : undefined,
      remove: (key) =>
        call((done) => client.remove(`${parent}/${key}`, (error) => done(error, true)), NO_NODE),
      async readAll() {
        // Reads are local to a member. After a write, it has everything that a quorum acknowledged before.
        if (!(await call((done) => client.setData(parent, Buffer.alloc(0), done), NO_NODE))) return {};
        const keys = await call<string[]>((done) => client.getChildren(parent, done));
        return Object.fromEntries(await inBatches(keys ?? [], entryOf));
      },
    };
  }),
  settings: (access) =>
    briefly(async () => {
      const socket = await openSocket(atMember(access));
      socket.write('conf');
      const reply = await text(socket);
      const lines = [...reply.matchAll(/^([\w.]+)=(.*)$/gm)];
      if (lines.length === 0) throw new Error(`conf answered: ${reply}`);
      return settingsWithout(
        omitted,
        lines.map(([, name = '', value]) => [name, value]),
      );
    }),
  role: (access) =>
    briefly(async () => {
      const socket = await openSocket(atMember(access));
      socket.write('srvr');
      return { leads: (await text(socket)).includes('Mode: leader') };
    }),
  // Settings and passwords are in files, and no command moves the leader.
  byHand: {},
};
