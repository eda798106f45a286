import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { connectEtcd } from '../../libs/engines/etcd/client/client.ts';
import { recount } from '../../libs/engines/etcd/steps/database.ts';
import type { ActContext } from '../../libs/reconciler/contract.ts';
import { startEtcdProcesses } from '../support/etcd.ts';
import { until } from '../support/wait.ts';

const quotaBytes = 4_000_000;

test('members of a full etcd can be made to recount the space freed by compaction, and the alarm stays', async (t) => {
  const timeout = ['--heartbeat-interval', '300', '--election-timeout', '3000'];
  const quota = ['--quota-backend-bytes', String(quotaBytes)];
  const processes = await startEtcdProcesses({ count: 3, arguments: [...timeout, ...quota] });
  t.after(() => processes.stop());
  const endpoints = processes.endpoints();
  const clients = endpoints.map((endpoint) => connectEtcd(endpoint, { timeoutMs: 10_000 }));
  t.after(() => {
    for (const client of clients) client.close();
  });
  const [first = assert.fail()] = clients;
  const etcdctl = (...words: string[]) =>
    promisify(execFile)('etcdctl', words, {
      env: { ...process.env, ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: endpoints[0] },
    });
  const fill = until('the quota is reached', async () => {
    await first.put('fill', 'x'.repeat(200_000));
    return false;
  });
  await assert.rejects(fill, /database space exceeded/);
  await first.delete('fill');
  const [, revision = ''] =
    /"revision":(\d+)/.exec((await etcdctl('get', 'fill', '-w', 'json')).stdout) ?? [];
  await etcdctl('compact', '--physical', revision);
  const { alarms, dbSizeInUseBytes } = await first.status();
  assert.ok(dbSizeInUseBytes > quotaBytes / 2, 'etcd has not counted it by itself');

  const id = alarms[0]?.memberId;
  const step = () =>
    recount(connectEtcd)({ id: id ?? assert.fail(), endpoints }, { signal: t.signal } as ActContext);
  await until('all have counted', async () => {
    assert.equal((await step()).outcome, 'done');
    const report = await Promise.all(clients.map((client) => client.status()));
    return report.every((status) => status.dbSizeInUseBytes < quotaBytes / 2);
  });
  await assert.rejects(first.put('more', 'x'), /database space exceeded/);
  assert.ok((await first.status()).alarms.some(({ memberId }) => memberId === id));

  await etcdctl('alarm', 'disarm');
  assert.equal((await step()).outcome, 'moved', 'no alarm is raised that did not stand');
});
