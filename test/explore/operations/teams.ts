import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { type ResourceType, resourceTypes } from '../../../libs/kube/object.ts';
import { progressPort } from '../../../libs/members/backup/job.ts';
import { restoreType } from '../../../libs/members/backup/restore-resource.ts';
import { typeOf } from '../../../libs/members/tenants/resources.ts';
import { testNamespaceLabels } from '../../e2e/bench/bench.ts';
import { copyKubeconfig } from '../../e2e/bench/kubectl.ts';
import type { Rule } from '../checks/finding.ts';
import { conditionOf, entriesOf, isCurrent, isTrue, type Seen } from '../checks/objects.ts';
import { hasFailed } from '../checks/operations.ts';
import type { Binding } from '../clients/driver.ts';
import type { Run } from '../run/run.ts';
import { becomesReady } from '../run/settle.ts';
import { type TeamWorkload, teamWorkloads } from '../workloads/teams.ts';
import { backups, pitrSince } from './backups.ts';
import type { Operation } from './operation.ts';

/**
 * Two tenants write all the time. `shop` loses its table, and gets it back with only the rights that it has in its own namespace. `blog`
 * must notice nothing.
 */

const teams = ['shop', 'blog'] as const;
const database = 'shop_orders';

/** What `restore-table` can ask for: the flags, how the table is lost before, and where its rows must be afterwards. */
export const tableRestores = {
  dropped: { flags: '--table invoices --before-drop', loss: 'drop', place: [database, 'invoices'] },
  beside: { flags: '--table invoices --as earlier', loss: 'ruin', place: [database, 'earlier'] },
  replace: {
    flags: '--table invoices --replace --confirm invoices',
    loss: 'ruin',
    place: [database, 'invoices'],
  },
  'database-beside': { flags: '--as shop_earlier', loss: 'ruin', place: ['shop_earlier', 'invoices'] },
  'database-replace': {
    flags: `--replace --confirm ${database}`,
    loss: 'ruin',
    place: [database, 'invoices'],
  },
} as const;

/** What the Restore or its pod shows in each phase. */
export const restorePhases = {
  check: /-check-\d/,
  recover: /^Restoring/,
  load: /loading/,
  compare: /comparing/,
};

interface Teams {
  bindings: Record<(typeof teams)[number], Binding>;
  /** With the rights of `shop`. */
  kubeconfig: string;
  batches: number;
  restores: number;
  asked?: {
    name: string;
    kind: keyof typeof tableRestores;
    /** The dumps of the table at the target time, and after the loss. */
    wanted: string;
    lost: string | undefined;
    beganMs: number;
    /** The round may have had a fault, or restarted a member. */
    round: Run['round'];
  };
}

const known = new WeakMap<Run, Teams>();

function teamsOf(run: Run): Teams {
  const found = known.get(run);
  if (!found) throw new Error('this step needs an earlier add-teams');
  return found;
}

const namespaceOf = ({ cluster }: Run, team: string): string => `${cluster.namespace}-${team}`;
const workloadOf = ({ cluster }: Run): TeamWorkload => teamWorkloads[cluster.engine.name] as TeamWorkload;
const found = (run: Run, rule: Rule, evidence: string): void => run.report([{ rule, evidence }]);

/** A ServiceAccount with the role `edit` in its namespace. The sandbox has no RBAC. */
async function kubeconfigOfShop(run: Run): Promise<string> {
  const { bench, kubectl } = run.cluster.place;
  const [namespace, folder] = [namespaceOf(run, 'shop'), await mkdtemp(join(tmpdir(), 'quorate-team-'))];
  run.cleanup.defer(() => rm(folder, { recursive: true, force: true }));
  const path = join(folder, 'kubeconfig');
  await copyKubeconfig(kubectl, namespace, path);
  if (bench.kubernetes !== 'real') return path;
  await kubectl.run('create', 'serviceaccount', 'team', '--namespace', namespace);
  await kubectl.run(
    'create',
    'rolebinding',
    'team',
    '--clusterrole=edit',
    `--serviceaccount=${namespace}:team`,
    '--namespace',
    namespace,
  );
  const token = (
    await kubectl.run('create', 'token', 'team', '--duration=6h', '--namespace', namespace)
  ).trim();
  const config = parse(await readFile(path, 'utf8'));
  config.users[0].user = { token };
  await writeFile(path, stringify(config));
  return path;
}

async function addTeam(run: Run, team: string): Promise<Binding | undefined> {
  const { cluster } = run;
  const namespace = namespaceOf(run, team);
  const ref = { kind: cluster.engine.type.kind, namespace: cluster.namespace, name: cluster.name };
  const resources: [ResourceType, string, object][] = [
    [typeOf('User'), `${team}-api`, {}],
    [typeOf('Database'), `${team}-orders`, { owner: `${team}_api` }],
  ];
  for (const [type, name, spec] of resources)
    await cluster.kube.apply(type, {
      ...cluster.manifest({ cluster: ref, ...spec }, name, type),
      metadata: { name, namespace },
    });
  return run.until(async () => {
    const all = (await Promise.all(resources.map(([type]) => cluster.list(type, namespace)))).flat();
    if (!all.every((each) => isCurrent(each) && isTrue(each, 'Ready'))) return undefined;
    const secret = await cluster.kube.get(resourceTypes.secret, namespace, `${team}-api-binding`);
    return { ...entriesOf(secret), database: `${team}_orders` };
  }, 180_000);
}

async function fill(run: Run, state: Teams, batches: number): Promise<void> {
  for (const end = state.batches + batches; state.batches < end;) {
    const count = Math.min(8, end - state.batches);
    await run.application.runAs(
      state.bindings.shop,
      Array.from({ length: count }, () => workloadOf(run).fill(state.batches++)),
    );
  }
}

async function dumpOf(run: Run, name: string, table: string): Promise<string> {
  const { engine, place } = run.cluster;
  const script = workloadOf(run).dump(teamsOf(run).bindings.shop, name, table);
  const member = run.cluster.member()?.metadata.name ?? '';
  const sum = (await place.kubectl.run('exec', member, '-c', engine.name, '--', 'sh', '-c', script)).trim();
  // Two dumps that have failed alike would be equal.
  const [, bytes] = sum.split(' ');
  if (!(Number(bytes) > 100_000))
    found(run, 'restore-differs', `the dump of ${name}.${table} has only ${bytes} bytes`);
  return sum;
}

const asShop = (run: Run, line: string, mayRefuse = false): ReturnType<Run['command']> =>
  run.command(line, { kubeconfig: teamsOf(run).kubeconfig, limitMs: 900_000, mayRefuse });

async function ownRestore(run: Run): Promise<Seen | undefined> {
  const all = await run.cluster.list(restoreType, namespaceOf(run, 'shop'));
  const seen = all.find(({ metadata }) => metadata.name === teamsOf(run).asked?.name);
  const { reason, message = '' } = conditionOf(seen, 'Complete') ?? {};
  if (reason) run.timeline.track('result', 'Restore', `${reason}: ${message}`);
  run.search("the tenant's Restore", JSON.stringify(seen ?? {}));
  if (/scratch-[0-9a-f]{8}|blog_/.test(JSON.stringify(seen?.status ?? {})))
    found(
      run,
      'secret-shown',
      `the tenant's Restore names what is not its own: ${JSON.stringify(seen?.status)}`,
    );
  return seen;
}

const taskPods = ({ cluster }: Run): Seen[] =>
  cluster.pods.filter(
    ({ metadata }) => /^tenant-.*-(check|copy|undo)-\d+$/.test(metadata.name) && !metadata.deletionTimestamp,
  );

/** The Restore's status is up to two seconds behind its pod. */
async function phaseOf(run: Run): Promise<string> {
  const seen = await ownRestore(run);
  const pod = taskPods(run).at(-1);
  const ip = pod?.status?.podIP;
  const said =
    ip &&
    (await fetch(`http://${ip}:${progressPort}/`, { signal: AbortSignal.timeout(500) }).then(
      (reply) => reply.text(),
      () => '',
    ));
  return !seen || isTrue(seen, 'Complete') || hasFailed(seen)
    ? 'ended'
    : `${conditionOf(seen, 'Complete')?.reason} ${pod?.metadata.name ?? ''} ${said ?? ''}`;
}

async function checkTable(run: Run): Promise<void> {
  const { cluster, application } = run;
  const state = teamsOf(run);
  if (!state.asked) throw new Error('check-table needs an earlier restore-table');
  const { name, kind, wanted, lost, beganMs, round } = state.asked;
  await run.until(async () => (await phaseOf(run)) === 'ended', 1_800_000);
  const seen = await ownRestore(run);
  run.applies('operation-fails', 'restore-differs');
  if (!isTrue(seen, 'Complete'))
    return found(run, 'operation-fails', `the tenant's restore: ${conditionOf(seen, 'Complete')?.message}`);
  const endedMs = Date.parse(String(Object(conditionOf(seen, 'Complete')).lastTransitionTime));
  run.timeline.add(
    'result',
    `the restore "${kind}" took ${Math.round((endedMs - beganMs) / 1000)} s: ${JSON.stringify(Object(seen?.status).database)}`,
  );
  const [where, table] = tableRestores[kind].place;
  const restored = await dumpOf(run, where, table);
  run.timeline.add('result', `the dump at the target time: ${wanted}; of ${where}.${table}: ${restored}`);
  if (restored !== wanted || wanted === lost)
    found(run, 'restore-differs', `the dump of ${where}.${table} is ${restored}, and was ${wanted}`);
  if (kind.endsWith('replace')) {
    await asShop(run, `quorate restore ${cluster.name} --undo ${name}`);
    if ((await dumpOf(run, where, table)) !== lost)
      found(run, 'restore-differs', 'the undo has not brought back the replaced table');
    await cluster.kube.patch(restoreType, namespaceOf(run, 'shop'), name, {
      spec: { database: { keepReplaced: 0 } },
    });
    if (!(await run.until(async () => !Object((await ownRestore(run))?.status).database?.kept, 180_000)))
      found(run, 'operation-fails', 'the kept data is not dropped');
  } else if (kind !== 'dropped') {
    if ((await dumpOf(run, database, 'invoices')) !== lost)
      found(run, 'restore-differs', 'a restore beside the table has changed it');
    // MongoDB drops only the database of the command, and PostgreSQL any other.
    const from = cluster.engine.name === 'mongodb' ? where : database;
    await application.runAs(
      { ...state.bindings.shop, database: from },
      workloadOf(run).remove(where === database ? table : undefined),
    );
  }
  const { writes, errors } = await application.writesOfTeam('blog');
  run.timeline.add('result', `the other tenant has made ${writes} writes, with ${errors.length} errors`);
  if (writes === 0 || (errors.length > 0 && round.isCalm))
    found(run, 'writes-stopped', `the other tenant: ${errors[0] ?? 'no write'}`);
  if (
    cluster.place.bench.kubernetes === 'real' &&
    (await asShop(run, `kubectl get pods,secrets,restores -n ${cluster.namespace} -o name`)).stdout !== ''
  )
    found(run, 'right-gained', "the tenant reads the cluster's namespace");
  await asShop(run, `kubectl delete restore ${name}`);
  const left = async (): Promise<string[]> =>
    (
      await Promise.all(
        [restoreType, cluster.engine.type, resourceTypes.pod, resourceTypes.claim].map((type) =>
          cluster.list(type),
        ),
      )
    )
      .flat()
      .flatMap(({ kind: of, metadata }) =>
        /^(scratch|tenant)-/.test(metadata.name) ? `${of} ${metadata.name}` : [],
      );
  if (!(await run.until(async () => (await left()).length === 0, 240_000)))
    found(run, 'revert-differs', `the restore has left ${await left()}`);
}

export const teamOperations: Record<string, Operation> = {
  /** `name` is the size of the table, in MiB. It ends with a backup, which the archive continues. */
  'add-teams': {
    reach: 'pod',
    async run(run, { name = '20' }) {
      const { cluster, application } = run;
      for (const team of teams) {
        const metadata = { name: namespaceOf(run, team), labels: testNamespaceLabels() };
        await cluster.kube.apply(resourceTypes.namespace, { apiVersion: 'v1', kind: 'Namespace', metadata });
      }
      const tenants = teams.map((prefix) => ({
        namespace: namespaceOf(run, prefix),
        prefix,
        maxUsers: 1,
        maxDatabases: 1,
        maxRestores: 1,
      }));
      // MongoDB builds no index with less than 500 MB free, and its journal and oplog take as much.
      if (cluster.engine.name === 'mongodb' && Object(run.spec.current()['storage']).size === '1Gi')
        await run.spec.keep({ storage: { size: '2Gi' } });
      await run.spec.add({ tenants }, false);
      const [shop, blog] = [await addTeam(run, 'shop'), await addTeam(run, 'blog')];
      if (!shop || !blog) return run.giveUp("a tenant's User or Database is not Ready");
      const earlier = known.get(run);
      const state = earlier ?? {
        bindings: { shop, blog },
        kubeconfig: await kubeconfigOfShop(run),
        batches: 0,
        restores: 0,
      };
      known.set(run, state);
      for (const team of teams) {
        if (!earlier) await application.runAs(state.bindings[team], workloadOf(run).schema);
        await application.writeAsTeam(team, state.bindings[team], workloadOf(run).write);
      }
      if (!earlier) await fill(run, state, Math.round(Number(name) * 1.024));
      await run.spec.add(
        { backup: { to: { claim: { name: 'backups' } }, schedule: '0 3 1 1 *', continuous: true } },
        false,
      );
      await run.until(
        () =>
          isCurrent(cluster.resource) &&
          conditionOf(cluster.resource, 'BackedUpContinuously')?.reason !== 'Starting',
        180_000,
      );
      await backups['backup']?.run(run, { do: 'backup' });
      if (!(await becomesReady(run)) || !(await pitrSince(run)))
        return run.giveUp('the cluster offers no PITR');
      return undefined;
    },
  },

  /** `name` is one of `tableRestores`. The table has rows that only the archive has. The history goes on meanwhile. */
  'restore-table': {
    requires: 'name',
    async run(run, step) {
      const [state, kind] = [teamsOf(run), step.name as keyof typeof tableRestores];
      const { flags, loss } = tableRestores[kind];
      await fill(run, state, 1);
      await run.application.runAs(state.bindings.shop, workloadOf(run).mend);
      const wanted = await dumpOf(run, database, 'invoices');
      const at = loss === 'drop' ? '' : `--at ${new Date().toISOString()}`;
      await run.sleep(100);
      await run.application.runAs(state.bindings.shop, workloadOf(run)[loss]);
      const lost = loss === 'drop' ? undefined : await dumpOf(run, database, 'invoices');
      await run.application.writesOfTeam('blog');
      state.asked = {
        name: `back-${++state.restores}`,
        kind,
        wanted,
        lost,
        beganMs: Date.now(),
        round: run.round,
      };
      await asShop(
        run,
        `quorate restore ${run.cluster.name} --database ${database} ${flags} ${at} --name ${state.asked.name} --no-wait`,
      );
    },
  },

  /** `name` is one of `restorePhases`. */
  'await-restore-phase': {
    requires: 'name',
    async run(run, { name }) {
      const wanted = restorePhases[name as keyof typeof restorePhases];
      const phase = await run.until(
        async () => [await phaseOf(run)].find((each) => each === 'ended' || wanted.test(each)),
        900_000,
        100,
      );
      run.timeline.add('result', `the restore is at: ${phase}`);
    },
  },

  /** The pod of its present task, or else the member of its scratch cluster. That is no fault of the cluster. */
  'kill-restore-pod': {
    async run(run) {
      await run.cluster.refresh();
      const victim =
        taskPods(run).at(-1) ?? run.cluster.pods.find(({ metadata }) => /^scratch-/.test(metadata.name));
      run.timeline.add('result', `it deletes ${victim?.metadata.name ?? 'nothing'}`);
      if (victim)
        await run.cluster.place.kubectl.run(
          'delete',
          'pod',
          victim.metadata.name,
          '--grace-period=1',
          '--wait=false',
          '--ignore-not-found',
        );
    },
  },

  /** For a settled cluster. */
  'check-table': { isCheck: true, run: checkTable },
};
