import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { limits } from '../../reconciler/limits.ts';
import { jsonOf } from './http.ts';

test('a compressed response counts with its whole size', async (t) => {
  const server = createServer(({ url = '' }, response) => {
    const body = gzipSync('[]'.padEnd(Number(url.slice(1))), { level: 1 });
    response.writeHead(200, { 'content-encoding': 'gzip', connection: 'close' }).end(body);
  });
  t.after(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const ask = async (bytes: number) => jsonOf(await fetch(`http://127.0.0.1:${port}/${bytes}`));
  assert.deepEqual(await ask(1000), []);
  await assert.rejects(ask(limits.connectionBytes + 1), { code: 'ANSWER_TOO_LARGE' });
});
