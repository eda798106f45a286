import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { stringify } from 'yaml';
import type { EtcdFacts } from '../../libs/engines/etcd/facts.ts';
import type { EditForecast } from '../../libs/inspect/forecast/forecast.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { rolloutAnnotation } from '../../libs/members/state/rollout.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { spareOf } from '../../libs/reconciler/forecast.ts';
import { newerVersion } from '../support/etcd-versions.ts';
import { until } from '../support/wait.ts';
import { createCluster, specOf, type TestCluster } from './cluster.ts';
import { loseAtOnce } from './lose.ts';
import { leads } from './reconciles.ts';
import { conditionOf, type EtcdClusterStatus, etcdCluster, openStage, statusOf } from './stage.ts';

// Compares the forecast of `quorate plan` with what the workers then do. Also covers `quorate apply`.

const seen = await openStage();
const { stage, watched } = seen;

const main = join(import.meta.dirname, '../../services/cli/main.ts');

async function quorate(
  args: string[],
  input: object,
): Promise<{ code: number | null; out: string; said: string }> {
  const places = { KUBECONFIG: stage.kubeconfigPath, NATS_URL: stage.operator.natsUrl };
  const child = spawn(process.execPath, [main, ...args], { env: { ...process.env, ...places } });
  child.stdin.end(stringify(input));
  const code = new Promise<number | null>((resolve) => child.on('close', resolve));
  const [out, said] = await Promise.all([text(child.stdout), text(child.stderr)]);
  return { code: await code, out, said };
}

/** The forecast for an edit. Retries, as the command advises, if no member responded on a busy machine. */
const simulateEdit = (manifest: object): Promise<EditForecast> =>
  until(
    'members answer the command',
    async () => {
      const { code, out, said } = await quorate(['plan', '--json', '-f', '-'], manifest);
      if (said.includes('members are unreachable from here')) return undefined;
      assert.equal(code, 0, said);
      const [forecast] = JSON.parse(out) as EditForecast[];
      return forecast ?? assert.fail('nothing was planned');
    },
    150_000,
  );

/** The same, once every member responds: a slow one counts as down. */
const forecastOfAll = (manifest: object): Promise<EditForecast> =>
  until(
    'all members answer',
    async () => {
      const forecast = await simulateEdit(manifest);
      return forecast.forecast.margin?.away.length === 0 && forecast;
    },
    150_000,
  );

interface Step {
  step: string;
  subject?: string | undefined;
}

/** The steps that changed something, so not e.g. a premature promotion. */
const stepsDone = (passes: readonly Decision[]): Step[] =>
  passes.flatMap(({ steps }) => steps.filter(({ outcome }) => outcome === 'done'));

const onMembership = new Set(['addMember', 'promoteMember', 'removeMember', 'moveLeader', 'setImage']);

/**
 * Fails unless the steps match: membership changes in the same order, and each object's steps in the same order. The
 * order across objects may differ, because the next member need not wait for a pod to terminate. Likewise the PDB may
 * be lowered in one step or two, and a new member may be ready before or after it votes.
 */
function compare(forecast: readonly Step[], done: readonly Step[]): void {
  const reported = ({ step, subject }: Step) => `${step} ${subject ?? ''}`.trim();
  const counted = (steps: readonly Step[]) =>
    steps.filter(({ step }) => !['applyBudget', 'noteBegun', 'recordRollout'].includes(step));
  const membership = (steps: readonly Step[]) =>
    steps.filter(({ step }) => onMembership.has(step)).map(reported);
  const bySubject = (steps: readonly Step[]) =>
    Object.fromEntries(
      [...Map.groupBy(counted(steps), ({ subject = 'the resource' }) => subject)]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([subject, its]) => [subject, its.map(reported)]),
    );
  assert.deepEqual(membership(done), membership(forecast));
  assert.deepEqual(bySubject(done), bySubject(forecast));
}

/** The desired state only: the status may change independently of the test. */
function desiredStateOf(resource: KubeObject | undefined): object {
  const { uid, generation, labels, annotations } = resource?.metadata ?? {};
  return { uid, generation, labels, annotations, spec: resource?.['spec'] };
}

/**
 * Whether events invalidated the forecast: a new leader was elected, a slow member was removed first, or slow members
 * made a reconcile see quorum as lost. Also, a step that timed out in etcd or the API may have succeeded although it is
 * recorded as failed.
 */
function isDisturbed(passes: readonly Decision[], leaderBefore: string): boolean {
  let leader = leaderBefore;
  return passes.some(({ facts, plan, steps }) => {
    const { members = {} } = (facts ?? {}) as Partial<EtcdFacts>;
    const present = Object.keys(members).find((name) => leads(facts, name));
    const isElected = present !== undefined && present !== leader;
    const moved = steps.find(({ step, outcome }) => step === 'moveLeader' && outcome === 'done');
    leader = moved?.subject ?? leader;
    const { size, readyMembers } = (plan?.status ?? {}) as EtcdClusterStatus;
    const hasFailed = steps.some(({ outcome }) => outcome === 'failed');
    const isBlocked = plan?.blocked !== undefined;
    return isElected || hasFailed || isBlocked || (plan?.reason === 'ScaleIn' && readyMembers !== size);
  });
}

/**
 * Forecasts an edit, checks that this changed nothing, applies it and compares the steps. `undefined` if events
 * invalidated the forecast.
 */
async function forecastThenApply(
  cluster: TestCluster,
  spec: Spec,
): Promise<(EditForecast & { leader: string }) | undefined> {
  const manifest = etcdCluster(cluster.name, spec);
  const { leader } = await cluster.roles();
  await cluster.until(
    'its pods have proven their spec',
    () => watched.resource(cluster.name)?.metadata.annotations?.[rolloutAnnotation],
  );
  const before = desiredStateOf(await stage.get('etcd', cluster.name));
  const forecast = await forecastOfAll(manifest);
  assert.deepEqual(desiredStateOf(await stage.get('etcd', cluster.name)), before);
  assert.deepEqual([forecast.forecast.end, forecast.forecast.reason], ['rests', 'Healthy']);

  const known = watched.decisions(cluster.name).length;
  const passes = () => watched.decisions(cluster.name).slice(known);
  const applied = await quorate(['apply', '--yes', '-f', '-'], manifest);
  if (/plan has changed since it was shown|unreachable from here/.test(applied.said)) return undefined;
  const { size, currentVersion } = statusOf(await stage.get('etcd', cluster.name));
  await cluster.until('a reconcile finds it healthy', () => {
    const last = passes().at(-1);
    const { size, version } = (last?.spec ?? {}) as Partial<Spec>;
    const isRest = last?.plan?.reason === 'Healthy' && last.steps.length === 0;
    return isRest && size === spec.size && version === spec.version;
  });
  await cluster.settled(spec.size);
  if (isDisturbed(passes(), leader)) return undefined;
  assert.deepEqual([applied.code, size, currentVersion], [0, spec.size, spec.version], applied.out);
  assert.match(applied.out, /✔ .*: (adds a member|removing it|updating)\b/);
  assert.match(await stage.apply(manifest), /unchanged/);
  compare(forecast.forecast.steps, stepsDone(passes()));
  return { ...forecast, leader };
}

interface Spec {
  size: number;
  version: string;
}

/** The members that are down at some step, in order of first occurrence. */
const downIn = ({ forecast }: EditForecast): string[] => [
  ...new Set(forecast.steps.flatMap(({ margin }) => margin?.away ?? [])),
];

interface Edit {
  name: string;
  from: number;
  to: Spec;
  /** Checks the rest of the forecast. */
  check: (forecast: EditForecast & { leader: string }, members: string[]) => void;
}

const edits: Edit[] = [
  {
    name: 'wider',
    from: 3,
    to: specOf({ size: 5, claims: true }),
    check: (forecast) => {
      assert.deepEqual(forecast.changes, [
        { path: ['spec', 'size'], field: 'spec.size', before: 3, after: 5 },
      ]);
      assert.ok(forecast.forecast.steps.every(({ margin }) => margin && spareOf(margin) >= 1));
      assert.deepEqual(downIn(forecast), []);
    },
  },
  {
    name: 'narrower',
    from: 5,
    to: specOf({ size: 3, claims: true }),
    check: ({ forecast }) =>
      assert.equal(forecast.steps.filter(({ step }) => step === 'removeMember').length, 2),
  },
  {
    name: 'newer',
    from: 3,
    to: { ...specOf({ claims: true }), version: newerVersion },
    check: (editForecast, members) => {
      const { leader, forecast } = editForecast;
      assert.deepEqual(downIn(editForecast), [...members.filter((each) => each !== leader), leader]);
      assert.equal(Math.min(...forecast.steps.map(({ margin }) => (margin ? spareOf(margin) : -1))), 0);
    },
  },
];

for (const { name, from, to, check } of edits)
  test(`${name}: the executed steps match the forecast`, async (t) => {
    for (const cluster of [name, `${name}-again`, `${name}-once-more`]) {
      const present = await createCluster(seen, t, cluster, { size: from, claims: true });
      const members = Object.keys(await present.ids());
      const forecast = await forecastThenApply(present, to);
      if (forecast) {
        check(forecast, members);
        return present.finish();
      }
      await stage.kubectl('delete', 'etcd', cluster, '--wait=false');
    }
    assert.fail('members did something on their own each time');
  });

test('an edit that would lose quorum or that etcd cannot apply is blocked in the forecast and when applied; API errors are quoted', async (t) => {
  const cluster = await createCluster(seen, t, 'blocked', { size: 2 });
  for (const [version, reason] of [
    [newerVersion, 'Upgrading'],
    ['3.6.0', 'VersionRefused'],
  ] as const) {
    const manifest = etcdCluster(cluster.name, { ...specOf({ size: 2 }), version });
    const forecast = await forecastOfAll(manifest);
    assert.deepEqual([forecast.forecast.end, forecast.forecast.reason], ['blocked', reason]);
    assert.deepEqual(forecast.forecast.steps, []);
    const known = watched.decisions(cluster.name).length;
    await stage.apply(manifest);
    await cluster.until('it is blocked', () => isBlockedAs(cluster, reason));
    const { since, ...parts } = blockedNow(cluster) ?? assert.fail();
    assert.deepEqual({ ...parts, since: forecast.blocked?.since }, forecast.blocked);
    assert.ok(Date.parse(since) <= Date.now());
    assert.deepEqual(stepsDone(watched.decisions(cluster.name).slice(known)), []);
  }
  const edit = etcdCluster(cluster.name, { ...specOf({ size: 2 }), version: newerVersion });
  const refused = await quorate(['apply', '--yes', '-f', '-'], edit);
  assert.deepEqual([refused.code, /the plan is blocked/.test(refused.said)], [1, true], refused.said);
  assert.equal(specNow(cluster).version, '3.6.0');
  const taken = await quorate(['apply', '--yes', '--allow-blocked', '-f', '-'], edit);
  assert.deepEqual([taken.code, specNow(cluster).version], [3, newerVersion], taken.said);
  const { code, said } = await quorate(['plan', '-f', '-'], etcdCluster(cluster.name, { size: 9 }));
  assert.equal(code, 1);
  assert.match(said, /spec\.size.*less than or equal to 7/);
});

test('without quorum every edit is blocked, with the time of the loss, and no step runs', async (t) => {
  const cluster = await createCluster(seen, t, 'lost', {});
  const { leader, followers } = await cluster.roles();
  // Permanently, so that quorum stays lost during the test.
  const lost = [leader, followers[0]];
  await loseAtOnce(stage, 'lost', 'pod', ...lost);
  await cluster.until('it is blocked', () => isBlockedAs(cluster, 'QuorumLost'));
  const manifest = etcdCluster(cluster.name, specOf({ size: 5 }));
  const forecast = await simulateEdit(manifest);
  assert.deepEqual([forecast.forecast.end, forecast.forecast.reason], ['blocked', 'QuorumLost']);
  // The survivor serves no longer either, once it has noticed that it has no leader.
  for (const name of lost) assert.ok(forecast.forecast.margin?.away.includes(name ?? ''), name);
  const known = watched.decisions(cluster.name).length;
  await stage.apply(manifest);
  await cluster.until('a pass has looked at the edit', () =>
    watched
      .decisions(cluster.name)
      .slice(known)
      .some(({ spec }) => (spec as { size?: number }).size === 5),
  );
  assert.deepEqual(stepsDone(watched.decisions(cluster.name).slice(known)), []);
  assert.equal(blockedNow(cluster)?.since, forecast.blocked?.since);
});

test('an edit that kubectl or the operator would reject is rejected, with a suggested command', async () => {
  const postgres = (spec: object, more = {}) => ({
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Postgres',
    metadata: { name: 'typo' },
    spec,
    ...more,
  });
  const refusals: [object, RegExp][] = [
    [
      postgres({ pasword: {}, TLS: {} }),
      /unknown field "spec\.TLS", unknown field "spec\.pasword"\. Did you mean spec\.password and spec\.tls\?/,
    ],
    [postgres({}, { metdata: {} }), /unknown field "metdata"/],
    [postgres({ version: 17.1 }), /spec\.version: must be a full version in quotes/],
    [
      postgres({ backup: { to: { claim: { name: 'b' } }, keep: '1m' } }),
      /spec\.backup\.keep: must be a number of backups/,
    ],
    [postgres({ config: { big: 'x'.repeat(70_000) } }), /spec\.config\.big makes the spec/],
    [{ ...postgres({}), kind: 'Postgre' }, /has Postgre typo/],
  ];
  for (const [manifest, pattern] of refusals) {
    // What only the operator rejects is in the plan.
    const { code, out, said } = await quorate(['apply', '--yes', '-f', '-'], manifest);
    assert.deepEqual([code, pattern.test(out + said)], [1, true], out + said);
  }
  assert.equal(await stage.get('postgreses', 'typo'), undefined);
  const { out } = await quorate(['plan', '-f', '-'], postgres({ tls: null, config: { '\x1b[2J': 1 } }));
  assert.match(out, /spec\.tls has no value.*"tls: \{\}".*\\u001b\[2J/s);
  const large = { ...postgres({ image: 'nginx:1', members: 1000 }), kind: 'App' };
  assert.match((await quorate(['plan', '-f', '-'], large)).said, /takes more than 10 s to simulate/);
});

const specNow = ({ name }: TestCluster) => (watched.resource(name)?.['spec'] ?? {}) as Partial<Spec>;

const isBlockedAs = ({ name }: TestCluster, reason: string): boolean => {
  const condition = conditionOf(watched.resource(name), 'Blocked');
  return condition?.status === 'True' && condition.reason === reason;
};

const blockedNow = ({ name }: TestCluster) => statusOf(watched.resource(name)).blocked;
