import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { freshFolder } from '../../../test/support/command.ts';
import { fetchFile, fetchFiles } from './downloads.ts';

const sha256 = createHash('sha256').update('a jar').digest('hex');

/** A server that gives these answers in turn: a status, or `reset`. */
async function serving(t: { after(end: () => void): void }, ...answers: (number | 'reset')[]) {
  const server = createServer((request, response) => {
    const answer = answers.shift() ?? 500;
    if (answer === 'reset') request.socket.destroy();
    else response.writeHead(answer, { connection: 'close' }).end('a jar');
  }).listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as { port: number }).port}/a.jar`;
}

test('a download is retried after a broken connection and a busy server', async (t) => {
  const address = await serving(t, 'reset', 503, 429, 200);
  assert.equal(String(await fetchFile(address, sha256, [1, 1, 1])), 'a jar');
});

test('a download fails at once on a 404 or a wrong checksum, and after its last retry', async (t) => {
  await assert.rejects(fetchFile(await serving(t, 404, 200), sha256, [1]), /status 404/);
  await assert.rejects(fetchFile(await serving(t, 200), 'other', [1]), /its SHA-256 is/);
  await assert.rejects(fetchFile(await serving(t, 503, 502, 200), sha256, [1]), /status 502/);
});

test('files that have arrived are kept through a failure, and progress counts them', async (t) => {
  const [one, other] = [await serving(t, 200), (await serving(t, 404, 200)).replace('a.jar', 'b.jar')];
  const [lines, kept] = [[one, other].map((address) => `${sha256}  ${address}`), freshFolder(t)];
  const reported: object[] = [];
  await assert.rejects(
    fetchFiles(lines, kept, (progress) => reported.push(progress)),
    /status 404/,
  );
  // The first server has no answer left.
  assert.equal((await fetchFiles(lines, kept, (progress) => reported.push(progress))).length, 2);
  assert.deepEqual(reported.at(-1), { done: 2, of: 2, bytes: 10 });
});
