import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type LookupFunction } from 'node:net';
import { test } from 'node:test';
import { connect as connectTls } from 'node:tls';
import { leaveFormerPrimaries } from './former-primary.ts';

const lookup: LookupFunction = (_host, _options, done) =>
  setImmediate(done, null, [{ address: '127.0.0.1', family: 4 }]);

test('a new primary breaks the connections to the former one and to the Service, and no others', async (t) => {
  const silent = createServer((socket) => socket.on('error', () => undefined).resume()).listen(
    0,
    '127.0.0.1',
  );
  await once(silent, 'listening');
  const to = (host: string) => ({ host, lookup, port: (silent.address() as AddressInfo).port });
  let primary = 'db-1.db.ns.svc';
  leaveFormerPrimaries({ primary: () => primary, service: 'db-primary.ns.svc', signal: t.signal });
  const upgraded = connect(to(primary));
  const broken = [connect(to('db-primary.ns.svc')), connectTls(to(`${primary}.cluster.local`))];
  const kept = ['db-2.db.ns.svc', 'db-1.db.other.svc'].map((host) => connect(to(host)));
  t.after(() => {
    for (const socket of [upgraded, ...broken, ...kept]) socket.destroy();
    silent.close();
  });
  await Promise.all([upgraded, ...broken, ...kept].map((socket) => once(socket, 'connect')));
  broken.push(connectTls({ socket: upgraded }));
  primary = 'db-2.db.ns.svc';
  for (const [error] of await Promise.all(broken.map((socket) => once(socket, 'error'))))
    assert.match(error.message, /db-1.* is no longer primary/);
  assert.ok(kept.every(({ destroyed }) => !destroyed));
});
