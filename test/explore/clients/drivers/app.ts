import { lookup } from 'node:dns/promises';
import type { Binding, Driver } from '../driver.ts';
import { loginOf } from './support/login.ts';
import { command, entriesOf, openServer, settings } from './support/redis-client.ts';
import { briefly, connector } from './support/scope.ts';

/** The App runs standalone Redis servers, each with its own data. */

const readMember = (binding: Binding) =>
  briefly(async () => {
    const server = await openServer(binding);
    return entriesOf(server, await server.keys('explore:*'));
  });

export const driver: Driver = {
  connect: connector(async (binding) => {
    const server = await openServer(binding);
    return {
      prepare: async () => undefined,
      async write({ value }) {
        // Two members may both accept one key.
        const slot = `explore:${value}`;
        return (await server.set(slot, value, 'NX')) ? { slot } : undefined;
      },
      async readAll() {
        const headless = loginOf(binding).host.replace('-client.', '.');
        const members = await lookup(headless, { all: true });
        const entries = await Promise.all(
          members.map(({ address }) => readMember({ ...binding, host: address })),
        );
        return Object.fromEntries(entries.flat());
      },
    };
  }),
  settings,
  byHand: {
    'kill-connections': command('CLIENT', 'KILL', 'TYPE', 'normal'),
    compact: command('BGREWRITEAOF'),
  },
};
