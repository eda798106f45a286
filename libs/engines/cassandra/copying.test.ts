import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { createGunzip } from 'node:zlib';
import { ports } from './begin.ts';
import { copying } from './copying.ts';
import { int } from './session.ts';
import { withLength } from './written.ts';

/** An address of this machine that no pod of a sandbox has. */
const host = '127.94.2.4';

type Answer = (string | Buffer | null)[][] | { invalid: string };

/** Answers each statement as Cassandra would, by the first words that are in it. */
async function openServer(answers: Record<string, (statement: string) => Answer>) {
  const server = createServer((socket) => {
    let left = Buffer.alloc(0);
    socket.unref().on('error', () => undefined);
    socket.on('data', (block) => {
      left = Buffer.concat([left, block]);
      while (left.length >= 9 && left.length >= 9 + left.readInt32BE(5)) {
        const [asked, body] = [left[4], left.subarray(9, 9 + left.readInt32BE(5))];
        left = left.subarray(9 + body.length);
        const statement = body.toString();
        const its =
          Object.entries(answers).find(([words]) => statement.includes(words))?.[1](statement) ?? [];
        const [code, reply] = asked === 7 ? replyOf(its) : [2, Buffer.alloc(0)];
        socket.write(Buffer.concat([Buffer.from([132, 0, 0, 0, code]), int(reply.length), reply]));
      }
    });
  });
  await once(server.unref().listen(ports.client, host), 'listening');
  return server;
}

function replyOf(answer: Answer): [number, Buffer] {
  if ('invalid' in answer)
    return [
      0,
      Buffer.concat([int(0x2200), Buffer.from([0, answer.invalid.length]), Buffer.from(answer.invalid)]),
    ];
  const values = answer.flat().map((value) => withLength(value === null ? null : Buffer.from(value)));
  return [8, Buffer.concat([int(2), int(4), int(answer[0]?.length ?? 1), int(answer.length), ...values])];
}

test('tables may come and go while they are copied, and a keyspace of users may be called as those of Cassandra', async (t) => {
  const keyspace = 'system_shop';
  const copies = Buffer.concat([int(1), withLength(Buffer.from('dc1')), withLength(Buffer.from('1'))]);
  let tables = ['orders', 'dropped', 'changed'];
  const server = await openServer({
    'FROM system.local': () => [['5.0.9', 'the same']],
    'FROM system_schema.keyspaces': () => [
      ['system_auth', copies],
      [keyspace, copies],
    ],
    'FROM system_schema.columns': () =>
      tables.map((name) => [keyspace, name, 'id', 'partition_key', 'text', int(0)]),
    'default_time_to_live FROM system_schema.tables': () => [
      ['system_auth', 'roles', int(0)],
      ...tables.map((name) => [keyspace, name, int(0)]),
    ],
    'SELECT id FROM system_schema.tables': (statement) =>
      tables.some((name) => statement.includes(name)) ? [['its id']] : [],
    '"system_shop"."orders"': () => [['a book']],
    '"system_shop"."dropped"': () => ({ invalid: 'table dropped does not exist' }),
    '"system_shop"."changed"': () => ({ invalid: 'Undefined column name' }),
  });
  t.after(() => server.close());
  const { parts, counts } = await copying.copy([host], { signal: t.signal });
  const read = (name: string) => {
    const part = parts.find((each) => each.name === `${keyspace}.${name}.rows.gz`);
    assert(part, name);
    return part.open();
  };
  const rowsOf = (name: string) => text(read(name).pipe(createGunzip()));
  assert.match(await rowsOf('orders'), /a book/);
  await assert.rejects(text(read('changed')), /Undefined column name/);
  tables = ['orders', 'late'];
  assert.match(await rowsOf('dropped'), /^\{.*\}\n$/);
  assert.deepEqual(await counts?.(), { tables: 1 });
});

test('the schema is read again if it changes meanwhile, since the rows have to fit it', async (t) => {
  let described = 0;
  const server = await openServer({
    'FROM system.local': () => [['5.0.9', described === 0 ? 'before' : 'after']],
    'DESCRIBE SCHEMA': () => [['', '', '', `schema ${++described}`]],
  });
  t.after(() => server.close());
  const { parts } = await copying.copy([host], { signal: t.signal });
  assert.equal(await text((parts[0] ?? assert.fail()).open().pipe(createGunzip())), '["schema 2"]');
});
