import { once } from 'node:events';
import { Etcd3 } from 'etcd3';
import { type Binding, loadPrefix } from '../driver.ts';
import { loginOf } from '../drivers/support/login.ts';
import type { StartClient } from './client.ts';

export const start: StartClient = (binding, options) => {
  const { host, port, auth, tls } = loginOf(binding);
  const open = () =>
    new Etcd3({
      ...{ hosts: `${host}:${port}`, ...options },
      ...(auth && { auth }),
      ...(tls && { credentials: { rootCertificate: Buffer.from(tls.ca) } }),
    });
  const writer = open();
  return {
    write: (lane) => writer.put(`${loadPrefix}${lane}`).value('x').exec(),
    async wait(onHeard) {
      // Once a member has refused its token, this driver creates no other watch on the same client.
      const client = open();
      try {
        const watcher = await client.watch().prefix(loadPrefix).create();
        await once(watcher.on('put', onHeard), 'end');
      } finally {
        client.close();
      }
    },
  };
};

export const hasOneConnection = true;

const noBreaker = { execute: async (call: () => unknown) => call() };

/** A restarted member has lost its tokens. If the circuit breaker's trial request is refused for that, its retry waits for the trial. */
export const workarounds = (binding: Binding): object | undefined =>
  loginOf(binding).auth && { faultHandling: { host: () => noBreaker } };
