import { Cluster, Redis } from 'ioredis';
import { loadPrefix } from '../driver.ts';
import { prefixes } from '../drivers/redis.ts';
import { loginOf, verifyAs } from '../drivers/support/login.ts';
import { ignore } from '../drivers/support/scope.ts';
import { never, type StartClient } from './client.ts';

export const start: StartClient = (binding, options, hasWorkarounds) => {
  const { host, port, auth, tls } = loginOf(binding);
  const redisOptions = { ...auth, ...(tls && { tls: { ...tls, ...verifyAs(host) } }), ...options };
  const open = (): Redis | Cluster =>
    'cluster.nodes' in binding
      ? new Cluster([{ host, port }], { redisOptions }).on('error', ignore)
      : new Redis({ host, port, ...redisOptions }).on('error', ignore);
  const [client, subscriber] = [open(), open()];
  if (hasWorkarounds && subscriber instanceof Cluster) {
    // Only a command makes it read the slots again, which have pod IPs, or with TLS the members' names.
    setInterval(() => subscriber.ping().catch(ignore), 1000);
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
