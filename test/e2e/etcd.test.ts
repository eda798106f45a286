import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { memberNumber } from '../../libs/members/names.ts';
import { stateAnnotation } from '../../libs/members/state/stored.ts';
import { olderVersion } from '../support/etcd-versions.ts';
import { services } from './bench/operator.ts';
import { canary } from './canary.ts';
import { adoptCluster, createCluster, specOf, type TestCluster } from './cluster.ts';
import { quorate } from './command-line.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { loseAtOnce } from './lose.ts';
import { moreReconciles, stepsDone } from './reconciles.ts';
import { etcdCluster, openStage, statusOf } from './stage.ts';
import { containerOf } from './watched.ts';

/**
 * etcd-specific behaviour on real servers. Two clusters run in parallel: one with PVCs, and one whose members lose
 * their data with their pods. lifecycles/lifecycle.ts covers what all engines share.
 */

const seen = await openStage();
const { stage, watched } = seen;

const patch = ({ name }: TestCluster, spec: object) =>
  stage.kubectl('patch', 'etcd', name, '--type=merge', '-p', JSON.stringify({ spec }));

const scale = ({ name }: TestCluster, size: number) =>
  stage.kubectl('scale', 'etcdcluster', name, `--replicas=${size}`);

const uidsOf = (cluster: TestCluster) => cluster.pods().map(({ metadata }) => metadata.uid);

/** Sends a signal that restarts a member in its pod, and waits until it is back with the same identity. */
async function restarts(
  cluster: TestCluster,
  pod: string,
  signal: NodeJS.Signals,
  meanwhile?: () => Promise<void>,
): Promise<void> {
  const [ids, uids] = [await cluster.ids(), uidsOf(cluster)];
  // Compare container ids: the kubelet counts no restart if the previous container was already removed.
  const container = containerOf(cluster.pod(pod));
  await cluster.signal(pod, signal);
  await meanwhile?.();
  await cluster.until(`${pod} is started again`, () => containerOf(cluster.pod(pod)) !== container);
  await cluster.settled(uids.length);
  assert.deepEqual([await cluster.ids(), uidsOf(cluster)], [ids, uids]);
}

/**
 * Deletes these pods and waits until the cluster has recovered. Members that lost their data are replaced by new ones
 * with unused numbers.
 */
async function loses(
  cluster: TestCluster,
  pods: string[],
  fate: 'they return' | 'they are replaced',
  take: () => Promise<unknown>,
): Promise<void> {
  const before = await cluster.ids();
  const uids = pods.map((pod) => cluster.pod(pod).metadata.uid);
  await take();
  await cluster.until(`${pods.join(', ')} are gone`, () =>
    cluster.pods().every(({ metadata }) => !uids.includes(metadata.uid)),
  );
  await cluster.settled(Object.keys(before).length);
  const members = Object.entries(await cluster.ids());
  const isNew = ([name]: [string, string]) => !(name in before);
  const stayed = Object.entries(before).filter(([name]) => fate === 'they return' || !pods.includes(name));
  assert.deepEqual(
    members.filter((member) => !isNew(member)),
    stayed,
  );
  const numberOf = (name: string) => memberNumber(cluster.name, name) ?? 0;
  const highest = Math.max(...Object.keys(before).map(numberOf));
  for (const [name] of members.filter(isNew)) assert.ok(numberOf(name) > highest, `${name} is used again`);
}

/** Like a node loss: no graceful shutdown. */
const byForce = ['--force', '--grace-period=0', '--wait=false'];

/**
 * Changes the membership by hand. etcd refuses for a few seconds after the members have connected. A request that timed
 * out may have succeeded, which `isDone` detects.
 */
const changeMembers = (cluster: TestCluster, pod: string, isDone: RegExp, ...args: string[]) =>
  cluster.until(`etcdctl member ${args.join(' ')}`, async () => {
    try {
      await stage.kubectl('exec', pod, '--', 'etcdctl', 'member', ...args);
      return true;
    } catch (error) {
      const { stderr = '' } = error as { stderr?: string };
      if (isDone.test(stderr)) return true;
      assert.match(stderr, /unhealthy|timed out|deadline exceeded|no leader|leader changed/);
      return false;
    }
  });

describe('an etcd cluster', { concurrency: 4 }, () => {
  describe('with PVCs', { concurrency: 1 }, () => {
    const options = { size: 5, claims: true };
    const cluster = adoptCluster(seen, { after }, 'kept', options);
    const manifest = etcdCluster(cluster.name, specOf(options));
    const phase = sequentialPhases();

    phase('it is created, with the variables that it asks for', async () => {
      await stage.apply(manifest);
      await cluster.settled(5);
      assert.equal(await stage.kubectl('exec', 'kept-1', '--', 'sh', '-c', 'echo $CANARY'), `${canary}\n`);
    });

    phase('one PVC is deleted and another wiped at once: both members are replaced', async () => {
      const lost = (await cluster.roles()).followers.slice(-2);
      const [emptied = '', unclaimed = ''] = lost;
      await loses(cluster, lost, 'they are replaced', async () => {
        await cluster.signal(emptied, 'SIGSTOP');
        await stage.node.empty(cluster.pod(emptied), '/var/etcd');
        await stage.kubectl('delete', `pod/${emptied}`, `pvc/${unclaimed}`, ...byForce);
      });
    });

    phase('a member that is removed from etcd by hand is replaced', async () => {
      const [expelled] = (await cluster.roles()).followers.slice(-1);
      const { leader } = await cluster.roles();
      const id = (await cluster.ids())[expelled ?? ''] ?? '';
      await loses(cluster, [expelled ?? ''], 'they are replaced', () =>
        changeMembers(cluster, leader, /member not found/i, 'remove', id),
      );
      await cluster.finish();
    });
  });

  describe('without PVCs', { concurrency: 1 }, () => {
    const cluster = adoptCluster(seen, { after }, 'light', {});
    const phase = sequentialPhases();

    phase('it is created with one member, and grows to three', async () => {
      await stage.apply(etcdCluster('light', specOf({ size: 1 })));
      await cluster.settled(1);
      await scale(cluster, 3);
      await cluster.settled(3);
    });

    phase('a member freezes: the others continue, and it is restarted', async () => {
      const [frozen] = (await cluster.roles()).followers;
      await restarts(cluster, frozen, 'SIGSTOP', async () => {
        const written = cluster.writer.acknowledged();
        await cluster.until('writes go on', () => cluster.writer.acknowledged() > written + 10);
      });
    });

    phase('the pod of its leader is lost, and the data with it: the member is replaced', async () => {
      const { leader } = await cluster.roles();
      await loses(cluster, [leader], 'they are replaced', () =>
        stage.kubectl('delete', 'pod', leader, '--wait=false'),
      );
      const newest = cluster.pods().at(-1)?.metadata.name;
      assert.match(
        await quorate(stage, 'why', '-v', `pod/${newest}`, '-n', stage.namespace),
        RegExp(`did createPod: [^]*did removeMember: ${leader}: removing it, because its pod is gone`),
      );
    });

    phase('a nonexistent member is added and the stored state is removed: both are repaired', async () => {
      const [before, { leader }] = [await cluster.ids(), await cluster.roles()];
      const url = 'http://somebody.elsewhere.example:2380';
      await changeMembers(cluster, leader, /already exists/, 'add', 'somebody', `--peer-urls=${url}`);
      await cluster.until('the stranger is removed', async () => !('somebody' in (await cluster.ids())));
      await stage.kubectl('annotate', 'etcd', 'light', `${stateAnnotation}-`);
      await cluster.until('the notes are recorded again', async () => {
        return (await stage.get('etcd', 'light'))?.metadata.annotations?.[stateAnnotation];
      });
      await cluster.settled(3);
      assert.deepEqual(await cluster.ids(), before);
      await cluster.finish();
    });

    phase(
      'two of three members are permanently lost while it is paused: it reports that, and changes nothing',
      async () => {
        const before = await cluster.remembered();
        const { leader, followers } = await cluster.roles();
        await loseAtOnce(stage, 'light', 'pod', leader, followers[0]);
        await cluster.says('Blocked', 'QuorumLost', RegExp(`${leader} has no pod and no PVC`));
        assert.equal(statusOf(watched.resource('light')).phase, 'Failed');
        assert.deepEqual(stepsDone(await moreReconciles(stage, watched, 'light', 2)), []);
        assert.deepEqual(await cluster.remembered(), before);
      },
    );

    phase('the last member is lost too: the cluster never bootstraps again, and can be deleted', async () => {
      await stage.kubectl('delete', 'pod', '-l', 'etcd_cluster=light', ...byForce);
      await cluster.says('Blocked', 'QuorumLost', /all member pods and PVCs are gone/);
      await scale(cluster, 5);
      assert.deepEqual(stepsDone(await moreReconciles(stage, watched, 'light', 2)), []);
      assert.deepEqual(cluster.pods(), []);
      await stage.kubectl('delete', 'etcd', 'light');
      await cluster.until('nothing of it is left', () => watched.services('light').length === 0);
    });
  });

  test('does not bootstrap again when its only disk is wiped; deleted and recreated at once, it is a new cluster', async (t) => {
    const options = { size: 1, claims: true };
    const cluster = await createCluster(seen, t, 'again', options);
    const { settled, until, finish } = cluster;
    await finish();
    await stage.node.empty(cluster.pod('again-1'), '/var/etcd');
    await cluster.signal('again-1', 'SIGKILL');
    await cluster.says('Blocked', 'QuorumLost', /couldn't find local name/);
    const { uid } = watched.resource('again')?.metadata ?? {};
    await stage.kubectl('delete', 'etcd', 'again', '--wait=false');
    await until('it is deleted', () => watched.resource('again')?.metadata.uid !== uid);
    await stage.apply(etcdCluster('again', specOf(options)));
    await settled(1);
    assert.equal(await stage.kubectl('exec', 'again-1', '--', 'etcdctl', 'get', '', '--prefix'), '');
  });

  test('reports an invalid variable by name, without its value, and starts once it is fixed', async (t) => {
    const cluster = adoptCluster(seen, t, 'variable', {});
    const etcdEnv = [{ name: 'ETCD_SNAPSHOT_COUNT', value: canary }];
    await stage.apply(etcdCluster('variable', { size: 1, version: olderVersion, pod: { etcdEnv } }));
    const words = /variable-1: .*invalid value "\(secret\)" for ETCD_SNAPSHOT_COUNT/;
    await cluster.says('Degraded', 'ContainerFailing', words);
    await patch(cluster, { pod: { etcdEnv: [{ name: 'ETCD_SNAPSHOT_COUNT', value: '10000' }] } });
    await cluster.settled(1);
    // The canary check at the end of every file looks for other leaks.
    await stage.kubectl('delete', 'etcdcluster', 'variable', '--wait=false');
  });
});

test('no service logged an error', async () => {
  for (const logs of await Promise.all(services.map(stage.operator.logs))) {
    for (const [name, lines] of logs) {
      const errors = lines.filter(({ level }) => level === 'error');
      assert.deepEqual(errors, [], name);
    }
  }
});
