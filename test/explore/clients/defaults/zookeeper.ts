import { once } from 'node:events';
import { ignore } from '../drivers/support/scope.ts';
import { openClient } from '../drivers/support/zookeeper-client.ts';
import { call, parent } from '../drivers/zookeeper.ts';
import { type StartClient, shared } from './client.ts';

/** This driver has no timeout for an answer, unlike those for Java and C. */
export const start: StartClient = (binding) => {
  async function open() {
    const client = await openClient(binding, true);
    return { client, closed: once(client, 'disconnected') };
  }
  const writer = shared(open, ({ closed }) => closed);
  return {
    async write() {
      const { client } = await writer();
      return call((done) => client.setData(parent, Buffer.alloc(0), done));
    },
    async wait(onHeard) {
      const { client, closed } = await open();
      const onChange = () => {
        onHeard();
        client.exists(parent, onChange, ignore);
      };
      client.exists(parent, onChange, ignore);
      return closed;
    },
  };
};

export const hasOneConnection = true;
