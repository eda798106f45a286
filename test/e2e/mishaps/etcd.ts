import assert from 'node:assert/strict';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { restoreCopy } from '../lifecycles/backup.ts';
import { containerOf } from '../watched.ts';
import { memberStalls, settingIsRefused, survivesUpgrade } from './any-engine.ts';
import { ipOf, isUpgrade, says, scenario, stage, watched } from './scenario.ts';

scenario('etcd', { copy: { spec: { size: 3 }, members: 3 } }, (cluster, phase) => {
  const etcdctl = (member: KubeObject, ...args: string[]) =>
    stage.kubectl('exec', member.metadata.name, '--', 'etcdctl', `--endpoints=${ipOf(member)}:2379`, ...args);
  const onLeader = (...args: string[]) => etcdctl(cluster.pod(cluster.leader()), ...args);

  phase('a setting with which etcd does not start is rolled back', () =>
    settingIsRefused(
      cluster,
      () => cluster.patch({ config: { 'max-wals': '9'.repeat(30) } }),
      () => cluster.patch({ config: null }),
    ),
  );

  phase('a member stalls for 15 s', () => memberStalls(cluster));

  phase('awkward data comes back from a backup, on every member', async () => {
    const [, lease = ''] = (await onLeader('lease', 'grant', '1000000')).split(' ');
    for (const command of [
      ['put', 'odd/données 数据\n', ''],
      ['put', `odd/${'x'.repeat(2000)}`, '数'.repeat(500), `--lease=${lease}`],
      ['role', 'add', 'rôle'],
      ['role', 'grant-permission', 'rôle', 'read', 'odd/', '--prefix'],
      ['user', 'add', 'üser:secret'],
      ['user', 'grant-role', 'üser', 'rôle'],
    ])
      await onLeader(...command);
    const contentOf = async (member: KubeObject) => [
      JSON.parse(await etcdctl(member, 'get', 'odd/', '--prefix', '--write-out=json')).kvs,
      await etcdctl(member, 'lease', 'list'),
      await etcdctl(member, 'user', 'get', 'üser', '--detail'),
    ];
    const before = await contentOf(cluster.pod(cluster.leader()));
    if (isUpgrade) return survivesUpgrade(cluster, contentOf, before);
    const copy = await restoreCopy(cluster);
    await copy.verify();
    for (const each of watched.pods(copy.name)) assert.deepEqual(await contentOf(each), before);
  });

  phase('authentication is enabled by hand: the status says so, and no member restarts', async () => {
    const containers = cluster.pods().map(containerOf);
    await onLeader('user', 'add', 'root:secret');
    await onLeader('auth', 'enable');
    await says(cluster, 'Degraded', /etcdctl.* auth disable/);
    await onLeader('--user=root:secret', 'auth', 'disable');
    await cluster.settles(3);
    assert.deepEqual(cluster.pods().map(containerOf), containers);
  });
});
