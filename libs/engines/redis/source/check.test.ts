import assert from 'node:assert/strict';
import { test } from 'node:test';
import { redisSpec } from '../resource.ts';
import { infoProblems } from './check.ts';
import { type Command, writeCommandsIn, writesIn } from './info.ts';
import { settingsOf } from './settings.ts';

function problems(fields: string[], spec: object = {}): string {
  const parsed = redisSpec.parse({ shards: 1, version: '8.2.9', ...spec });
  const info = [...fields, 'role:master', 'redis_version:7.2.4', 'used_memory_dataset:1000', ''].join('\r\n');
  return infoProblems(info, { version: parsed.version, roomBytes: 2 ** 30 }, settingsOf(parsed)).join('; ');
}

const valkey = { image: 'docker.io/valkey/valkey', version: '8.1.0' };

test('the check accepts what the members can load', () => {
  assert.equal(problems(['module:name=ReJSON,ver=1', 'db15:keys=1,expires=0']), '');
  assert.equal(problems(['valkey_version:8.1.1']), '');
  assert.equal(problems([], valkey), '');
  assert.equal(problems(['module:name=graph,ver=1'], { config: { loadmodule: '/graph.so' } }), '');
  assert.equal(problems(['db20:keys=1,expires=0'], { config: { databases: 21, maxmemory: '1kb' } }), '');
});

test('the check names what cannot move, with its remedy', () => {
  const limited = { pod: { resources: { limits: { memory: '128Mi' } } } };
  const cases: [string[], object, RegExp][] = [
    [['cluster_enabled:1'], {}, /is a Redis Cluster/],
    [['role:slave'], {}, /is no primary/],
    [['redis_version:8.4.0'], {}, /set spec.version to 8.4 or later/],
    [['redis_version:7.4.0'], valkey, /Valkey cannot load/],
    [['valkey_version:9.0.0'], {}, /Redis cannot load/],
    [['valkey_version:9.0.0'], valkey, /set spec.version to 9.0/],
    [['module:name=graph,ver=1'], {}, /lack the modules graph/],
    [['db16:keys=1,expires=0'], {}, /databases to 17/],
    [['used_memory_dataset:1001'], { config: { maxmemory: '1k' } }, /maxmemory/],
    [[`used_memory_dataset:${100 * 2 ** 20}`], limited, /maxmemory/],
    [[`used_memory_dataset:${600 * 2 ** 20}`], {}, /raise spec.storage.size/],
  ];
  for (const [fields, spec, expected] of cases) assert.match(problems(fields, spec), expected);
});

test('a Redis Cluster cannot follow a source', () => {
  const { error } = redisSpec.safeParse({ source: { host: 'old' } });
  assert.match(error?.issues[0]?.message ?? '', /needs shards: 1/);
});

test('only write commands and subcommands count as writes', () => {
  const unused = [0, 0, 0, [], [], []];
  const commands: Command[] = [
    ['set', -3, ['write', 'denyoom']],
    ['get', 2, ['readonly']],
    ['JSON.SET', -1, ['write']],
    ['xgroup', -2, [], ...unused, [['xgroup|create', -5, ['write']]]],
  ];
  const calls = { set: 1, get: 10, 'json.set': 100, 'xgroup|create': 1000, ping: 10_000 };
  const info = Object.entries(calls).map(([name, count]) => `cmdstat_${name}:calls=${count},usec=5\r\n`);
  assert.equal(writesIn(info.join(''), new Set(writeCommandsIn(commands))), 1101);
});
