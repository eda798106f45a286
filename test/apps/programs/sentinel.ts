import { join } from 'node:path';
import type { App, Work } from '../app.ts';
import type { Workplace } from '../workplace.ts';

/** Four Sentinel clients with their default settings. A record counts only if each of them has stored it, and reads it. */
export function startClients(place: Workplace, host: string, password: string): Work {
  const own = (name: string): string => join(import.meta.dirname, name);
  const commands = {
    ioredis: [process.execPath, own('sentinel-ioredis.ts')],
    'redis-py': [place.python, '-B', own('sentinel_records.py')],
    Jedis: place.java(own('SentinelRecords.java'), 'jedis'),
    Lettuce: place.java(own('SentinelRecords.java'), 'lettuce'),
  };
  const variables = { SENTINEL: host, MASTER: 'shop', PASSWORD: password };
  const clients = Object.entries(commands).map(([name, command]) => ({
    name,
    work: place.converse(command, variables),
  }));
  return async (record) => {
    const answers = await Promise.allSettled(clients.map(({ work }) => work(record)));
    const lists = answers.map((answer, index) => {
      if (answer.status === 'fulfilled') return answer.value;
      answer.reason.message = `${clients[index]?.name}: ${answer.reason.message}`;
      throw answer.reason;
    });
    return lists.reduce((common, list) => common.filter((each) => list.includes(each)));
  };
}

export const app: App = {
  packages: {
    pip: ['redis==8.2.1'],
    maven: ['redis.clients:jedis:8.0.2', 'io.lettuce:lettuce-core:7.9.0.RELEASE'],
  },
  losesNode: true,
  async start(place) {
    const binding = await place.mount('db-app');
    return startClients(place, 'db-client.sentinel.svc', binding.entry('password'));
  },
};
