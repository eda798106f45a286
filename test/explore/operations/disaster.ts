import { rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { execute } from '../../kubernetes/nodes.ts';
import { conditionOf, isCurrent, isTrue, type Seen } from '../checks/objects.ts';
import { bytesOfPvc, judgeSizes } from '../checks/sizes.ts';
import { openBucket } from '../run/bucket.ts';
import type { Run } from '../run/run.ts';
import { becomesReady } from '../run/settle.ts';
import { disk } from './faults.ts';
import type { Operation } from './operation.ts';

/** A cluster grows, is backed up to a bucket, and loses its namespace. */

async function dataPvcs({ cluster }: Run): Promise<Seen[]> {
  const names = cluster.members.map(({ metadata }) => metadata.name);
  return (await cluster.list(resourceTypes.claim)).filter(({ metadata }) => names.includes(metadata.name));
}

/** A file fills 85 % of each data volume. */
async function withBallast(run: Run, pvcs: Seen[], during: () => Promise<unknown>): Promise<void> {
  await using ballast = new AsyncDisposableStack();
  for (const { metadata } of pvcs) {
    const folder = await disk(run, 'path', metadata.name);
    if (!folder) continue;
    const [file, { blocks, bavail, bsize }] = [join(folder, 'ballast'), await statfs(folder)];
    ballast.defer(() => rm(file, { force: true }));
    await execute('fallocate', '--length', String(Math.floor(bavail - 0.15 * blocks) * bsize), file);
  }
  await during();
}

/** Some databases measure only their own files, and some specs have no `max`. Their owner then expands the PVCs. */
async function grow(run: Run): Promise<void> {
  const { cluster, timeline } = run;
  const before = await dataPvcs(run);
  const leastBytes = Math.max(...before.map(bytesOfPvc));
  const haveGrown = async () => (await dataPvcs(run)).every((pvc) => bytesOfPvc(pvc) > leastBytes);
  if (Object(run.spec.current()['storage']).max)
    await withBallast(run, before, () => run.until(haveGrown, 40_000));
  const isAutomatic = await haveGrown();
  const spec = { resources: { requests: { storage: String(1.5 * leastBytes) } } };
  for (const pvc of await dataPvcs(run))
    if (bytesOfPvc(pvc) <= leastBytes)
      await cluster.kube.patch(resourceTypes.claim, cluster.namespace, pvc.metadata.name, { spec });
  timeline.add('result', `the PVCs were expanded ${isAutomatic ? 'by Quorate' : 'by hand'}`);
}

/** Returns once the status promises that a backup would survive. The step's `name` is its type, if not the cluster's. */
async function backUpOffsite(run: Run, type: string | undefined): Promise<void> {
  const { cluster, spec } = run;
  if (!Object(spec.current()['backup']).to?.s3) {
    run.bucket ??= await openBucket(cluster, run.surroundings, run.cleanup);
    const hasArchive = cluster.engine.schema.properties?.['backup']?.properties?.['continuous'] !== undefined;
    const archive = hasArchive && { continuous: true, schedule: '0 3 1 1 *' };
    await spec.add({ backup: { ...run.bucket, recover: true, ...archive } }, false);
  }
  const { continuous } = Object(spec.current()['backup']);
  if (continuous) await run.until(() => isTrue(cluster.resource, 'BackedUpContinuously'), 240_000);
  run.sizesAtBackup = (await dataPvcs(run)).map(bytesOfPvc);
  const name = `offsite-${Date.now().toString(36)}`;
  await run.command(`quorate backup ${cluster.key} --name ${name}${type ? ` --type ${type}` : ''}`, {
    limitMs: 600_000,
  });
  const isPromised = () => {
    const left = cluster.resource?.status?.recovery?.afterKubernetesLoss;
    return isCurrent(cluster.resource) && left?.backup === name && (!continuous || left.maxLossSeconds);
  };
  const { message } = (await run.until(isPromised, 60_000))
    ? {}
    : (conditionOf(cluster.resource, 'SurvivesKubernetesLoss') ?? { message: 'no condition' });
  if (message)
    run.report([{ rule: 'operation-fails', evidence: `${name} is in the bucket, but: ${message}` }]);
}

/** What its owner has applied beside the cluster, as it is in the files. */
async function ownersObjects({ cluster }: Run): Promise<object[]> {
  const found = await cluster.place.kubectl.list('secrets,configmaps,limitranges,resourcequotas,pvc');
  return (found as KubeObject[])
    .filter(({ metadata: { name, labels = {}, ownerReferences } }) => {
      const isMade = ownerReferences !== undefined || 'app.kubernetes.io/managed-by' in labels;
      return !isMade && name !== 'kube-root-ca.crt';
    })
    .map(({ metadata: { name }, status: _status, spec, ...rest }) => ({
      ...rest,
      metadata: { name },
      ...(spec !== undefined && { spec: { ...Object(spec), volumeName: undefined } }),
    }));
}

/** Only the writes that the status had not promised may be lost. The same files are applied again, and nothing else is done. */
async function loseNamespace(run: Run): Promise<unknown> {
  const { cluster, round } = run;
  const { namespace, place } = cluster;
  const { kubectl } = place;
  const files = [...(await ownersObjects(run)), cluster.manifest(run.spec.current())];
  const { metadata } = (await kubectl.get('namespace', namespace)) as KubeObject;
  const { writesUntil, maxLossSeconds } = cluster.resource?.status?.recovery?.afterKubernetesLoss ?? {};
  run.timeline.add(
    'result',
    conditionOf(cluster.resource, 'SurvivesKubernetesLoss')?.message ?? 'no promise',
  );
  round.mayLoseSince(
    maxLossSeconds ? Date.now() - 1000 * maxLossSeconds : Date.parse(writesUntil ?? '') || 0,
  );
  round.stopWrites();
  round.callFor('replacement');
  // A DNS cache keeps the IP of the former Service, at which nothing answers.
  round.silence = 'brief';
  round.hasNewServices = true;
  // Its CA and generated passwords are new.
  run.fresh = undefined;
  run.backups.length = 0;
  run.hasWorkload = false;
  await kubectl.run('delete', 'namespace', namespace, '--wait=false');
  // No pod gets the time to finish its work.
  await kubectl.run('delete', 'pods', '--all', '--grace-period=0', '--force', '--wait=false');
  if (!(await run.until(async () => !(await kubectl.get('namespace', namespace)), 240_000)))
    return run.giveUp('its namespace does not go');
  await kubectl.feed('create', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace, labels: metadata.labels },
  });
  await run.until(() => kubectl.get('serviceaccount', 'default'), 30_000);
  for (const object of files) await kubectl.feed('create', object);
  return run.attempt(cluster.refresh());
}

export const disaster: Record<string, Operation> = {
  grow: { reach: 'pod', run: grow },
  'back-up-offsite': { reach: 'pod', run: (run, { name }) => backUpOffsite(run, name) },
  /** Of a throw-away cluster. The application then starts again and creates its tables, as it must with an empty database. */
  'lose-all-data': {
    async run(run) {
      const { cluster, round, application } = run;
      const lost = cluster.members.map(({ metadata }) => metadata.name);
      round.mayLoseSince(0);
      round.stopWrites();
      round.callFor('replacement');
      round.addFaults(lost.length, lost);
      round.silence = 'brief';
      run.fresh = undefined;
      await application.pause(true);
      await cluster.place.kubectl.run('delete', 'pod', ...lost, '--ignore-not-found');
      await run.until(() => application.prepare(run.size).then(() => true), 300_000);
      await application.pause(false);
      // Until then, its readers look for writes from before the loss.
      const sinceMs = Date.now();
      await run.until(() => application.acknowledged.some(({ atMs }) => atMs > sinceMs + 8000), 90_000);
    },
  },
  'lose-namespace': { reach: 'pod', run: loseNamespace },
  /** After a restore of the backup that `back-up-offsite` has taken. It follows no advice: the cluster must return by itself. */
  'check-sizes': {
    async run(run) {
      run.round.mustApply = true;
      if (await becomesReady(run)) run.report(judgeSizes(run.sizesAtBackup, await dataPvcs(run)));
    },
  },
};
