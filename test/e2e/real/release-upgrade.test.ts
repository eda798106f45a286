import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import { fixtureKey } from '../../compat/fixtures.ts';
import { saveFixtures, saveResources } from '../../compat/save-fixtures.ts';
import { realBenchOf } from '../bench/bench.ts';
import { helmOf, releaseName } from '../bench/helm.ts';
import { canaryEnvironment } from '../canary.ts';
import { fromLaptop } from '../command-line.ts';
import { chosenLifecycles, inGate } from '../lifecycles/all.ts';
import {
  backUp,
  backupNames,
  type CompletedBackup,
  createBackupPvc,
  untilComplete,
} from '../lifecycles/backup.ts';
import { shareCpuEvenly } from '../lifecycles/cpu-share.ts';
import { etcdLifecycle } from '../lifecycles/etcd.ts';
import { type Lifecycle, phases } from '../lifecycles/lifecycle.ts';
import { type RunningCluster, runningCluster, watchedCluster } from '../lifecycles/running-cluster.ts';
import { shortestLifecycles } from '../lifecycles/shortest.ts';
import { namesOf } from '../look.ts';
import { secretOf, sideOf } from '../postgres-source.ts';
import { releaseAdoption } from '../release-adoption.ts';
import { ensureTenant, refreshStaging, tenantResources } from '../release-resources.ts';
import { conditionOf, openStage } from '../stage.ts';
import { teamOf } from '../team.ts';
import { assertUntouched, fingerprint } from '../untouched.ts';

/** An earlier release, installed by its chart, runs clusters under writers. Then `helm upgrade` brings this version. */

const seen = await openStage();
const { stage, watched } = seen;
const { fromRelease = '', operatorNamespace } = realBenchOf(stage);
await shareCpuEvenly(stage);

/** It has only etcd, and no backups. */
const isFirst = fromRelease === 'f25e926';
/** Its members run as root. It has no chunks, no oplog archive and no standby. */
const isSecond = fromRelease === '69c6756e';
const isEarly = isFirst || isSecond;
/** Snapshot backups, log volumes and adoptions came with 0.4.0. */
const isBefore040 = isEarly || ['18538203', '7cd2b132'].includes(fromRelease);
/** `yes` saves the release's fixtures before the upgrade. `only` then stops. */
const { SAVE_FIXTURES } = process.env;
/** Each cluster comes from its shortest manifest, so it depends on the release's defaults. */
const isShortest = process.env['SHORTEST'] === 'yes';
const long = { timeout: 3_600_000 };
const hasArchive = ({ engine }: Lifecycle) =>
  !isShortest && ['postgres', 'mysql', ...(isEarly ? [] : ['mongodb'])].includes(engine);
const isEncrypted = ({ engine }: Lifecycle) =>
  !isEarly && !isShortest && ['etcd', 'mongodb'].includes(engine);
await stage.apply(secretOf('backup-key', { key: fixtureKey }));

function forRelease(name: string, lifecycle: Lifecycle): Lifecycle {
  const backup = {
    ...(hasArchive(lifecycle) && { continuous: true, schedule: '0 3 1 1 *' }),
    ...(isEncrypted(lifecycle) && { encryption: { secret: 'backup-key' } }),
    to: { claim: { name: backupNames(name).claim } },
  };
  // Without this, the MongoDB of 69c6756e does not start on Linux 6.19 and later.
  const env = [...canaryEnvironment, { name: 'GLIBC_TUNABLES', value: 'glibc.pthread.rseq=1' }];
  const more =
    hasArchive(lifecycle) || isEncrypted(lifecycle)
      ? { backup }
      : lifecycle.engine === 'mongodb' && isEarly
        ? { pod: { env } }
        : {};
  return { ...lifecycle, spec: mergePatch(lifecycle.spec, more) as object };
}

/** Two members with a log volume each, which are backed up as VolumeSnapshots. */
function withSnapshots(lifecycle: Lifecycle): Lifecycle {
  const own = { members: 2, storage: { log: { size: '1Gi' } }, backup: { type: 'snapshot' } };
  return { ...lifecycle, members: 2, spec: mergePatch(lifecycle.spec, own) as object };
}

const lifecycles = new Map(
  isShortest
    ? shortestLifecycles(process.env['LIFE']?.split(','))
    : chosenLifecycles(isFirst ? ['etcd'] : undefined),
);
const postgres = lifecycles.get('postgres');
if (postgres && !isBefore040) lifecycles.set('snapshot', withSnapshots(postgres));
const clusters = [...lifecycles].map(([name, lifecycle]) =>
  runningCluster(seen, name, forRelease(name, inGate(lifecycle))),
);
const [first = assert.fail('no engine is chosen')] = clusters;
const guarded = isFirst ? runningCluster(seen, 'guarded', inGate(etcdLifecycle)) : undefined;
const source = isEarly ? undefined : clusters.find(({ name }) => name === 'postgres');
const standby = source && watchedCluster(seen, 'standby', source.lifecycle);
const [east, west] = [sideOf(seen, 'postgres'), sideOf(seen, 'standby')];
/** Tenants and staging copies came with 0.3.0. */
const team = isEarly || isShortest || fromRelease === '18538203' ? undefined : await teamOf(stage, 'shop');
const withTenant = clusters.filter(({ name }) => name in tenantResources);
const staging = team && source && watchedCluster(seen, 'staging', source.lifecycle);
const adoption = lifecycles.has('redis') && !isBefore040 ? releaseAdoption(seen, 'adopted') : undefined;
const resources = new Map<string, KubeObject[]>();
const all = [...clusters, guarded, standby, staging, adoption?.cluster].filter((each) => each !== undefined);
const backups = new Map<string, CompletedBackup>();
const fingerprints = new Map<string, string[]>();

let skip: string | false = false;

/** The reporter holds back a suite until it has ended. */
const step = (title: string, work: () => Promise<unknown>) =>
  test(title, { ...long, skip }, async (t) => {
    await work().catch((error) => {
      console.log(`FAILED ${t.fullName}: ${error.message}`);
      throw error;
    });
    console.log(`passed ${t.fullName}`);
  });

const forEach = (title: string, concurrency: number, work: (cluster: RunningCluster) => Promise<unknown>) =>
  describe(title, { concurrency, ...long }, () => {
    for (const cluster of clusters) step(cluster.name, () => work(cluster));
  });

const isHeld = (cluster: RunningCluster) =>
  conditionOf(cluster.resource(), 'Blocked')?.reason === 'ApprovalRequired';

/** A second backup stores patches to the chunks of the first. */
async function backUpAgain(cluster: RunningCluster): Promise<void> {
  const { name } = cluster;
  await stage.apply({
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Backup',
    metadata: { name: `${name}-second` },
    spec: {
      cluster: { kind: cluster.resource()?.kind, name },
      to: { claim: { name: backupNames(name).claim } },
    },
  });
  await untilComplete(cluster, 'Backup', `${name}-second`);
}

async function standbyReplicates(): Promise<void> {
  await west.follows();
  const key = await east.sql(`INSERT INTO explore VALUES (gen_random_uuid(), '') RETURNING key`);
  await west.until('it has the row', () => west.sql(`SELECT key FROM explore WHERE key = '${key}'`));
}

forEach(`${fromRelease} creates a cluster and backs it up`, 3, async (cluster) => {
  if (hasArchive(cluster.lifecycle)) await createBackupPvc(cluster);
  await phases['it is created'](cluster);
  await cluster.servesAll();
  if (!isFirst) backups.set(cluster.name, await backUp(cluster, hasArchive(cluster.lifecycle)));
  if (!isEarly && ['etcd', 'postgres'].includes(cluster.name)) await backUpAgain(cluster);
  if (cluster.name === 'snapshot')
    resources.set(cluster.name, await stage.list('volumesnapshots', `${labels.cluster}=${cluster.name}`));
});

if (adoption)
  step(`${fromRelease} adopts a Redis that Helm has installed`, async () => {
    resources.set(adoption.cluster.name, await adoption.adopt(fromRelease));
  });

if (team)
  step(`${fromRelease} serves a tenant`, async () => {
    for (const cluster of withTenant) resources.set(cluster.name, await ensureTenant(team, cluster));
  });

if (staging)
  step(`${fromRelease} makes a staging copy`, async () => {
    resources.set(staging.name, [await refreshStaging(source, staging, 'before')]);
    await staging.settles(1);
  });

if (standby)
  step(`${fromRelease} runs a standby`, async () => {
    await stage.apply(secretOf('standby-password', await east.passwords()));
    const own = { members: 2, backup: null, source: { host: east.host, standby: true } };
    await standby.apply(mergePatch(standby.lifecycle.spec, own) as object);
    await standbyReplicates();
  });

if (guarded)
  step(`${fromRelease} spends a member number, and holds a scale-in`, async () => {
    await phases['it is created'](guarded);
    await stage.kubectl('annotate', guarded.kind, guarded.name, 'quorate.io/approval=required');
    await guarded.until(
      'its spec is accepted',
      () => guarded.resource()?.metadata.annotations?.['quorate.io/accepted-spec'],
    );
    await guarded.patch({ size: 1 });
    await guarded.until('the edit is held', () => isHeld(guarded));
    for (const size of [4, 3]) {
      await first.patch({ size });
      await first.settles(size);
      await first.until('each PVC has a member', () => first.claims().length === size);
    }
  });

if (SAVE_FIXTURES)
  step('its fixtures are saved', async () => {
    for (const cluster of clusters) await cluster.settles(cluster.lifecycle.members);
    for (const cluster of all) await saveFixtures(fromRelease, cluster);
    for (const [name, objects] of resources) await saveResources(fromRelease, name, objects);
  });

if (SAVE_FIXTURES === 'only') skip = 'only the fixtures are wanted';

step('helm upgrade', async () => {
  for (const cluster of clusters) await cluster.settles(cluster.lifecycle.members);
  for (const { name } of all) fingerprints.set(name, await fingerprint(stage, name));
  const here = ['--namespace', operatorNamespace, '--wait', '--timeout', '4m'];
  // This test's own connections to NATS keep the URL that they began with. test/kubernetes/logins.test.ts adds the logins.
  const logins = stage.operator.natsUrl.includes('@') ? [] : ['--set', 'serverLogins=none'];
  await helmOf(stage.bench)(
    'upgrade',
    releaseName,
    'deploy/helm/quorate',
    '--reset-values',
    ...here,
    ...logins,
  );
  const upgradedMs = Date.now();
  for (const cluster of all) {
    // It may have had its first reconcile before Helm returned.
    await stage.kubectl('annotate', cluster.kind, cluster.name, 'example.com/touched=yes');
    await cluster.until('it is reconciled', () =>
      watched.decisions(cluster.name).some(({ nowMs }) => nowMs > upgradedMs),
    );
  }
});

forEach('no member has restarted, and no write is lost', 3, async (cluster) => {
  await cluster.settles(cluster.lifecycle.members);
  assert.equal(conditionOf(cluster.resource(), 'SpecApplied')?.status, 'True');
  await cluster.servesAll();
  await assertUntouched(stage, cluster.name, fingerprints.get(cluster.name) ?? []);
});

if (standby)
  step('the standby still follows, and none of its members has restarted', async () => {
    await standbyReplicates();
    await assertUntouched(stage, standby.name, fingerprints.get(standby.name) ?? []);
    await standby.remove();
  });

if (adoption)
  step("the adopted cluster has not restarted, and still serves the source's clients", async () => {
    const { cluster } = adoption;
    await adoption.verify();
    await assertUntouched(stage, cluster.name, fingerprints.get(cluster.name) ?? []);
    await cluster.remove();
  });

if (team)
  step("the tenant's resources are still Ready", async () => {
    for (const cluster of withTenant) await ensureTenant(team, cluster);
  });

if (staging)
  step('the staging copy has not restarted, and is refreshed', async () => {
    await assertUntouched(stage, staging.name, fingerprints.get(staging.name) ?? []);
    await refreshStaging(source, staging, 'after');
    await stage.kubectl('delete', 'stagingcopy', staging.name);
    await staging.remove();
  });

step('the history of the earlier release is read, with nothing but a kubeconfig', async () => {
  for (const { name, lifecycle } of clusters)
    assert.match(await fromLaptop(stage, 'events', `${lifecycle.engine}/${name}`), /✔ creates pod/);
  assert.match(await fromLaptop(stage, 'why', `pod/${first.pods()[0]?.metadata.name}`), /creates pod/);
  // Exits with 1 if this version decides differently.
  const { counts } = JSON.parse(
    await fromLaptop(stage, 'replay', '-A', '-o', 'json').catch(({ stdout }) => stdout),
  );
  assert.equal(counts.unreadable, 0);
  assert.ok(counts.equal > 0);
});

if (!isFirst)
  forEach('its backup is restored', 3, async (cluster) => {
    const copy = await backups.get(cluster.name)?.restore();
    await (copy ?? assert.fail('there is no backup')).verify();
    await assertUntouched(stage, cluster.name, fingerprints.get(cluster.name) ?? []);
    await stage.kubectl('delete', cluster.kind, backupNames(cluster.name).again, '--wait=false');
  });

if (!isFirst)
  forEach('its next pods do not run as root, and keep their data', 3, async (cluster) => {
    // An unknown image, or one without a shell to chown the volume, keeps its user unless the spec asks.
    const securityContext = { app: { runAsUser: 999, fsGroup: 999 }, etcd: { runAsNonRoot: true } }[
      cluster.lifecycle.engine
    ];
    await cluster.patch({ pod: { labels: { team: 'shop' }, securityContext } });
    await cluster.oneByOne('is recreated', ({ metadata }) => metadata.labels?.['team'] === 'shop');
    await cluster.settles(cluster.lifecycle.members);
    for (const { spec } of cluster.pods()) assert.match(JSON.stringify(spec), /"runAsUser":(999|1000)\b/);
    await cluster.finish();
    await cluster.remove();
  });

if (guarded) {
  step('the scale-in is still held, and goes on when it is approved', async () => {
    await guarded.until('the edit is held', () => isHeld(guarded));
    await assertUntouched(stage, guarded.name, fingerprints.get(guarded.name) ?? []);
    const edited = JSON.stringify(guarded.resource());
    const [{ approval }] = JSON.parse(
      await fromLaptop({ ...stage, input: edited }, 'plan', '-f', '-', '-o', 'json'),
    );
    await stage.kubectl(...approval.command.split(' ').slice(1));
    await guarded.settles(1);
    await guarded.finish();
  });

  step('spec.pod reaches the old pods, and no member number is given twice', async () => {
    await phases['spec.pod changes: a rolling update applies it'](first);
    await first.patch({ size: 4 });
    await first.settles(4);
    assert.match(namesOf(first.pods()), /etcd-5/);
    await first.finish();
  });

  step('the old PVCs outlive their cluster', async () => {
    await first.remove();
    const isKept = ({ metadata }: KubeObject) =>
      metadata.labels?.['quorate.io/keep-until'] && !metadata.ownerReferences && !metadata.deletionTimestamp;
    await first.until(
      'they are kept',
      () => first.pods().length === 0 && first.claims().filter(isKept).length === 4,
    );
  });
}

// Never skipped: once Quorate is uninstalled, their finalizers would hold the namespace.
if (team)
  test("the tenant's resources are deleted", async () => {
    await team.kubectl('delete', 'databases.quorate.io,topics.quorate.io', '--all');
    assert.equal(await team.kubectl('get', 'databases.quorate.io,topics.quorate.io', '-o', 'name'), '');
  });
