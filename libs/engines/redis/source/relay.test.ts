import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import type { SourceLink } from '../../../reconciler/source.ts';
import { firstCommand } from '../resp.ts';
import { openRelay } from './relay.ts';

const resp = (line: string): string =>
  `*${line.split(' ').length}\r\n${line.replaceAll(/(\S+) ?/g, (_, word) => `$${word.length}\r\n${word}\r\n`)}`;

/** Sends the commands through a relay. The source hangs up after PSYNC. */
async function relayed(t: TestContext, commands: string[], replyToAuth = '+OK') {
  const received: string[] = [];
  const source = createServer((socket) =>
    socket.on('data', (block: Buffer) => {
      let rest = block;
      for (let found = firstCommand(rest); found; found = firstCommand(rest)) {
        rest = rest.subarray(found.length);
        received.push(found.words.join(' '));
        if (found.words[0] === 'PSYNC') socket.end('+CONTINUE\r\n');
        else socket.write(`${found.words[0] === 'AUTH' ? replyToAuth : '+OK'}\r\n`);
      }
    }),
  );
  await once(source.listen(0, '127.0.0.1'), 'listening');
  const { port } = source.address() as AddressInfo;
  const server = { host: '127.0.0.1', port, username: 'mover', password: 'theirs', tls: undefined };
  const link = { server, access: () => ({ password: 'ours' }) } as SourceLink;
  const relay = await openRelay(link, { address: '127.0.0.1', member: '127.0.0.1', isSecure: false });
  t.after(() => {
    relay.close();
    source.close();
  });
  const member = connect(relay.port, '127.0.0.1');
  member.write(commands.map(resp).join(''));
  return { replies: await text(member), received, error: relay.error };
}

test("the source gets its own password, and not the member's address", async (t) => {
  const handshake = ['PING', 'AUTH ours', 'REPLCONF ip-address 10.0.0.1', 'REPLCONF capa eof', 'PSYNC ? -1'];
  const { replies, received } = await relayed(t, handshake);
  assert.deepEqual(received, [
    'AUTH mover theirs',
    'REPLCONF listening-port 0',
    'REPLCONF capa eof',
    'PSYNC ? -1',
  ]);
  assert.equal(replies, '+PONG\r\n+OK\r\n+OK\r\n+OK\r\n+CONTINUE\r\n');
});

test("nothing reaches the source without the cluster's password, and no other command does", async (t) => {
  for (const commands of [['PSYNC ? -1'], ['AUTH wrong', 'PSYNC ? -1'], ['AUTH ours', 'SET a b']])
    assert.deepEqual((await relayed(t, commands)).received, []);
});

test('a refusal is reported without the password', async (t) => {
  const { error } = await relayed(t, ['AUTH ours', 'PSYNC ? -1'], "-ERR unknown command 'AUTH': 'theirs'");
  assert.equal(error, "-ERR unknown command 'AUTH': '***'");
});

test('a command is complete only with its last byte', () => {
  const bytes = Buffer.from(resp('REPLCONF ACK 12'));
  for (let end = 0; end < bytes.length; end++) assert.equal(firstCommand(bytes.subarray(0, end)), undefined);
  assert.deepEqual(firstCommand(bytes), { words: ['REPLCONF', 'ACK', '12'], length: bytes.length });
});
