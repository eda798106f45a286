import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { installFromDebian } from '../../../../test/support/install.ts';
import { until } from '../../../../test/support/wait.ts';
import { metricsParts } from '../../../members/monitoring/pod.ts';
import type { Rules } from '../../../members/rules.ts';
import type { Monitoring } from '../../../members/spec/monitoring.ts';
import { metrics } from '../metrics.ts';
import { mysqlRules } from '../rules.ts';

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

function commandOf(source: object, monitoring: Monitoring): string[] {
  const template = { ...mysqlRules.template(mysqlRules.resource.spec.parse({})), monitoring };
  const [sidecar] = metricsParts({ ...mysqlRules, metrics: source } as Rules, template).sidecars;
  return (sidecar as { command: string[] }).command;
}

/** In place of mysqld_exporter: it answers with the URL that it was asked for. */
const exporter = `const [host, port] = process.argv.at(-1).split('=')[1].split(':');
require('node:http').createServer((request, response) => response.end('asked ' + request.url)).listen(port, host);`;

test('no request to the metrics port can name a target for mysqld_exporter', async (t) => {
  await installFromDebian('busybox', 'busybox');
  const port = await freePort();
  assert.ok(metrics.exporter.innerPort);
  const own = { ...metrics.exporter, program: process.execPath, innerPort: await freePort() };
  const [program = '', ...words] = commandOf({ port, exporter: own }, {});
  const sidecar = spawn(program, [...words, '-e', exporter, '--'], { detached: true, stdio: 'ignore' });
  t.after(() => sidecar.pid && process.kill(-sidecar.pid, 'SIGKILL'));
  async function get(path: string): Promise<string> {
    const response = await fetch(`http://127.0.0.1:${port}${path}`);
    return `${response.status} ${(await response.text()).trim()}`;
  }
  await until('it serves', async () => (await get('/metrics').catch(() => '')) === '200 asked /metrics');
  assert.equal(await get('/metrics?target=other:3306'), '200 asked /metrics');
  assert.match(await get('/probe?target=other:3306'), /^404 /);
});

test("an exporter with the user's own web settings serves the port itself", () => {
  assert.match(commandOf(metrics, { args: ['--collect.binlog_size'] }).join(), /busybox nc/);
  assert.doesNotMatch(commandOf(metrics, { args: ['--web.config.file=web.yaml'] }).join(), /busybox nc/);
});
