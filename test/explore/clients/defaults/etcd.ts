import { once } from 'node:events';
import { Etcd3, type IOptions } from 'etcd3';
import { loadPrefix } from '../driver.ts';
import { loginOf } from '../drivers/support/login.ts';
import type { StartClient } from './client.ts';

/** A restarted member has lost its tokens. If it refuses the circuit breaker's trial request, the retry waits for that trial. */
const withoutBreaker = {
  host: () => ({ execute: async (call: () => unknown) => call() }),
} as unknown as NonNullable<IOptions['faultHandling']>;

export const start: StartClient = (binding, options, hasWorkarounds) => {
  const { host, port, auth, tls } = loginOf(binding);
  const open = () =>
    new Etcd3({
      ...{ hosts: `${host}:${port}`, ...options },
      ...(auth && { auth }),
      ...(auth && hasWorkarounds && { faultHandling: withoutBreaker }),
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
