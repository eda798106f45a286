import { once } from 'node:events';
import { Etcd3 } from 'etcd3';
import { loadPrefix } from '../driver.ts';
import { loginOf } from '../drivers/support/login.ts';
import type { StartClient } from './client.ts';

export const start: StartClient = (binding, options) => {
  const { host, port, auth, tls } = loginOf(binding);
  const client = new Etcd3({
    ...{ hosts: `${host}:${port}`, ...options },
    ...(auth && { auth }),
    ...(tls && { credentials: { rootCertificate: Buffer.from(tls.ca) } }),
  });
  return {
    write: (lane) => client.put(`${loadPrefix}${lane}`).value('x').exec(),
    async wait(onHeard) {
      // Events may have been missed. A read is also the only call in which this driver renews its token.
      await client.getAll().prefix(loadPrefix).count();
      const watcher = await client.watch().prefix(loadPrefix).create();
      await once(watcher.on('put', onHeard), 'end');
    },
  };
};

export const hasOneConnection = true;
