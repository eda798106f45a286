import assert from 'node:assert/strict';
import test from 'node:test';
import { readServer } from './facts.ts';

const srvr = `Zookeeper version: 3.9.6-41bef65a68bc, built on 2026-01-01 00:00 UTC
Latency min/avg/max: 0/1.2/15
Zxid: 0x200000140
Mode: follower
`;

const conf = `clientPort=2181
serverId=3
membership:
server.1=locks-1.locks.default.svc:2888:3888:participant
server.3=locks-3.locks.default.svc:2888:3888:participant
server.4=locks-4.locks.default.svc:2888:3888:observer
version=20000013f`;

test('a server reports the voters', () => {
  assert.deepEqual(readServer(srvr, conf), {
    version: '3.9.6',
    role: 'follower',
    voters: ['locks-1', 'locks-3'],
    configuration: '000000020000013f',
  });
});

test('a server without a quorum reports no status', () => {
  const silent = 'This ZooKeeper instance is not currently serving requests\n';
  assert.equal(readServer(silent, silent), undefined);
});
