import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { test } from 'node:test';
import { connectEtcd } from '../../libs/engines/etcd/client/client.ts';
import { connectingLimitMs } from '../../libs/engines/etcd/client/connecting.ts';
import { until } from '../support/wait.ts';

/** Listens, prints its port, and is then frozen. Connection attempts after the first two get no response. */
const listener = `
const server = require('node:net').createServer();
server.listen({ host: '127.0.0.1', port: 0, backlog: 1 }, () => console.log(server.address().port));`;

const connecting = () => process.getActiveResourcesInfo().filter((each) => each === 'ConnectWrap').length;

test('a client of an unresponsive member leaves no pending connection behind', async (t) => {
  const silent = spawn(process.execPath, ['-e', listener], { stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => silent.kill('SIGKILL'));
  const port = Number(String((await once(silent.stdout, 'data'))[0]));
  silent.kill('SIGSTOP');
  for (let count = 0; count < 2; count++) {
    const socket = connect(port, '127.0.0.1');
    t.after(() => socket.destroy());
    await once(socket, 'connect');
  }
  const client = connectEtcd(`127.0.0.1:${port}`, { timeoutMs: 200 });
  await assert.rejects(client.status(), { code: 'ETCD_UNREACHABLE' });
  client.close();
  assert.equal(connecting(), 1);
  await until('no connection is pending', () => connecting() === 0, 2 * connectingLimitMs);
});
