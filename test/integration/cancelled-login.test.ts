import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { describe, test } from 'node:test';
import { engines } from '../../libs/engines/index.ts';
import { until } from '../support/wait.ts';

/** A call that outlives its signal holds up the worker's shutdown, and fails its liveness probe ten minutes later. */

const ports = {
  etcd: [2379],
  redis: [6379],
  postgres: [5432],
  mysql: [3306],
  mongodb: [27017],
  zookeeper: [2181],
  kafka: [9092, 9093],
  cassandra: [9042],
  nats: [4222, 8222],
};

describe('a query ends when it is cancelled', () => {
  const network = `127.0.${randomInt(1, 255)}`;
  let hosts = 0;
  for (const [name, listening] of Object.entries(ports))
    for (const moment of ['before it connects', 'during its login'])
      test(`${name}, ${moment}`, async (t) => {
        const host = `${network}.${++hosts}`;
        const sockets: Socket[] = [];
        for (const port of listening) {
          const server = createServer({ allowHalfOpen: true }, (socket) => {
            sockets.push(socket.on('error', () => undefined));
          });
          t.after(() => {
            server.close();
            for (const socket of sockets) socket.destroy();
          });
          await once(server.listen(port, host), 'listening');
        }
        const { look } = engines.find((engine) => engine.name === name) ?? {};
        assert.ok(look);
        const cancel = new AbortController();
        let hasEnded = false;
        void Promise.allSettled([look.ask(name === 'etcd' ? `${host}:2379` : host, cancel.signal)]).then(
          () => {
            hasEnded = true;
          },
        );
        // On busy cores, its timeout may come first.
        if (moment === 'during its login')
          await until('it has connected', () => sockets.length > 0 || hasEnded);
        cancel.abort();
        await until('it has ended', () => hasEnded);
      });
});
