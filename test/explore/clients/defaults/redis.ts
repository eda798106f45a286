import { Cluster, Redis } from 'ioredis';
import { loadPrefix } from '../driver.ts';
import { prefixes } from '../drivers/redis.ts';
import { loginOf, verifyAs } from '../drivers/support/login.ts';
import { ignore } from '../drivers/support/scope.ts';
import { never, type StartClient } from './client.ts';

/**
 * The slots have pod IPs, or with TLS the members' names. The driver returns to the Service only once it has dropped all of these, and
 * it never drops a replica that it has not used.
 */
function followMembers(cluster: Cluster): void {
  if (cluster.status === 'ready') cluster.refreshSlotsCache((error) => error && cluster.disconnect(true));
}

export const start: StartClient = (binding, options, hasWorkarounds) => {
  const { host, port, auth, tls } = loginOf(binding);
  const redisOptions = { ...auth, ...(tls && { tls: { ...tls, ...verifyAs(host) } }), ...options };
  const open = (): Redis | Cluster =>
    'cluster.nodes' in binding
      ? new Cluster([{ host, port }], { redisOptions }).on('error', ignore)
      : new Redis({ host, port, ...redisOptions }).on('error', ignore);
  const [client, subscriber] = [open(), open()];
  if (hasWorkarounds && client instanceof Cluster && subscriber instanceof Cluster) {
    for (const cluster of [client, subscriber]) setInterval(() => followMembers(cluster), 1000);
    // It forgets its channels once it has lost all nodes, and does not repeat a SUBSCRIBE that has failed.
    setInterval(() => subscriber.subscribe('explore').catch(ignore), 1000);
  }
  const script = "redis.call('SET', KEYS[1], 'x') redis.call('PUBLISH', 'explore', '')";
  return {
    write: (lane) => client.eval(script, 1, `${loadPrefix}${prefixes[lane]}`),
    async wait(onHeard) {
      await subscriber.subscribe('explore');
      subscriber.on('message', onHeard);
      return never;
    },
  };
};
