import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hbaLines, pgHba } from './hba.ts';
import { hbaRules, onlyTlsLine } from './pod/files.ts';

test('a rule that PostgreSQL could not parse, or that asks for no password, is refused', () => {
  for (const rule of [
    'local all all reject',
    'host all all all trust',
    'hostnossl all all all md5',
    'host all all 10.0.0.1 md5',
    'host all all 10.0.0.0/33 md5',
    'host all @file all md5',
    'host all, all all md5',
    'host all all all md5\nhost',
    'host all all ::1\n/64 md5',
    'host all all all md5 map=x',
  ])
    assert.equal(pgHba.safeParse([rule]).success, false, rule);
  assert.equal(pgHba.safeParse(['hostssl  a,b c fd00::/8 md5', 'host all all samenet reject']).success, true);
});

test('rules come after those for Quorate and replication, and never admit plaintext to a TLS cluster', () => {
  const lines = hbaRules(`${hbaLines(['host  all all all reject'])}${onlyTlsLine}\n`)
    .trim()
    .split('\n');
  assert.deepEqual(lines.slice(2), [
    'hostssl all quorate-admin all scram-sha-256',
    'hostssl replication postgres,quorate-admin all scram-sha-256',
    'hostssl all all all reject',
    'hostssl all all all scram-sha-256',
  ]);
});
