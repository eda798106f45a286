import assert from 'node:assert/strict';
import { after, type TestContext, test } from 'node:test';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { TrustedName } from '../../../libs/members/auth/credentials.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import type { Store } from '../../support/writer.ts';
import type { Seen } from '../cluster.ts';
import { namesOf } from '../look.ts';
import { statusOf } from '../stage.ts';
import { containerOf } from '../watched.ts';
import { isDrilled, restoresBackup } from './backup.ts';
import { appliesConfig, type ConfigChange } from './config.ts';
import type { Results } from './readme-table.ts';
import { podName, type RunningCluster, runningCluster, uidsOf } from './running-cluster.ts';
import { enablesTls } from './tls.ts';
import { survivesDeletion } from './undo.ts';
import { hasUsers, type User } from './users.ts';

/**
 * The lifecycle test on real servers, with the same phases for every engine. Clients write continuously. After each
 * phase the cluster is healthy again, and no acknowledged write is missing.
 */

/** What the phases need to know about an engine. */
export interface Lifecycle {
  engine: string;
  /** Objects to create first. */
  needs?: KubeObject[];
  /** The initial spec and its member count. */
  spec: object;
  members: number;
  /** The scale-out patch, the resulting member count, and the scale-in patch. */
  growth: { spec: object; members: number; back: object };
  /** The upgrade patch, and the version expected in the members' image. */
  upgrade: { spec: object; version: string };
  /** Selects the smoke test's version, if it differs from that of `upgrade`. */
  inGate?: object;
  /** Other settings for its `spec.config`. */
  configChange?: ConfigChange;
  /** Members start slowly, so the pod setting is changed together with the version. */
  isSlow?: true;
  /** The number of Services; two by default. */
  services?(members: number, spec: object): number;
  /** The client port. */
  port: number;
  connect(
    endpoint: string,
    options: { timeoutMs: number; tls?: TrustedName | undefined; password?: string | undefined },
  ): Store;
  /** A client that works without any replica, if that of `connect` waits for one. Its writes may be lost. */
  connectAlone?: Lifecycle['connect'];
  /** The engine supports `tls: {}`. */
  hasTls?: true;
  /** Added to the spec when TLS is enabled. */
  withTls?: object;
  /** For engines with users in the spec: writes to the user's database, and rejects if the user cannot log in. */
  changeAs?(endpoint: string, user: User): Promise<void>;
  /** The spec overrides and member count of the restored cluster. */
  copy: { spec: object; members: number };
  /** The engine's name for the role that faults hit first. Defaults to the first member. */
  leader?: string;
  /** No replication: each member has its own data and its own client, and a lost disk means lost data. */
  isEachAlone?: boolean;
  /** Extra clients that start once the cluster exists. The result of `verify` is printed after each phase. */
  beside?(living: RunningCluster): { verify(): Promise<string>; stop(): Promise<void> };
  /** Engine-specific checks after a phase. */
  also?: Partial<
    Record<
      Phase,
      (living: RunningCluster, did: (step: string, why?: string) => string[]) => void | Promise<void>
    >
  >;
}

export type Phase = keyof typeof phases;

const labelled = { pod: { labels: { team: 'shop' } } };
const hasLabel = ({ metadata }: KubeObject) => metadata.labels?.['team'] === 'shop';

export const phases = {
  async 'it is created'({ lifecycle, apply, settles, seen }: RunningCluster) {
    for (const object of lifecycle.needs ?? []) await seen.stage.apply(object);
    await apply(lifecycle.spec);
    await settles(lifecycle.members);
  },

  async 'it scales out'({ lifecycle: { growth }, patch, settles }: RunningCluster) {
    await patch(growth.spec);
    await settles(growth.members);
  },

  async 'a process is killed: it is started again in its pod'(living: RunningCluster) {
    const { until, leader, pod, pods, settles, seen } = living;
    const [name, uids] = [leader(), uidsOf(pods())];
    const container = containerOf(pod(name));
    const isSent = async () => (await seen.stage.node.signal([pod(name)], 'SIGKILL')) > 0;
    await until(`${name} has a process to kill`, isSent);
    await until(`${name} is started again`, () => containerOf(pod(name)) !== container);
    await settles(uids.length);
    assert.deepEqual(uidsOf(pods()), uids);
  },

  async 'a pod is lost: it returns with its data'({ leader, pods, loses, settles }: RunningCluster) {
    const before = pods();
    await loses(`pod/${leader()}`);
    await settles(before.length);
    assert.equal(namesOf(pods()), namesOf(before));
  },

  async 'a pod and its PVC are lost: the member is replaced'(living: RunningCluster) {
    const { leader, pods, loses, settles, renewWriter } = living;
    const [name, count] = [leader(), pods().length];
    await renewWriter(name, () => loses(`pvc/${name}`, `pod/${name}`));
    await settles(count);
  },

  async 'it scales in'({ lifecycle: { growth, members }, patch, settles }: RunningCluster) {
    await patch(growth.back);
    await settles(members);
  },

  async 'spec.pod changes: a rolling update applies it'(living: RunningCluster) {
    const { patch, pods, settles, oneByOne } = living;
    const count = pods().length;
    await patch(labelled);
    await oneByOne('has its new label', hasLabel);
    await settles(count);
  },

  'spec.config changes: every member applies it': appliesConfig,

  async 'it is upgraded, one member after another'(living: RunningCluster) {
    const { patch, pods, settles, oneByOne, resource } = living;
    const { upgrade, isSlow } = living.lifecycle;
    const count = pods().length;
    await patch({ ...upgrade.spec, ...(isSlow && labelled) });
    await oneByOne(
      `runs ${upgrade.version}`,
      (pod) => imageOf(pod).includes(upgrade.version) && (!isSlow || hasLabel(pod)),
    );
    await settles(count);
    assert.match(String(statusOf(resource())['currentVersion']), RegExp(`${upgrade.version}$`));
  },

  'it gets users and databases': hasUsers,

  'its backup is restored into a new cluster': restoresBackup,

  'that backup passes a drill': isDrilled,

  'TLS is enabled without downtime': enablesTls,

  async 'all pods and services are lost at once: it returns with its data'(living: RunningCluster) {
    const { pods, loses, settles, seen, name } = living;
    const before = pods();
    const services = seen.watched.services(name);
    await loses(...before.map(podName), ...services.map(({ metadata }) => `service/${metadata.name}`));
    await settles(before.length);
    assert.equal(namesOf(pods()), namesOf(before));
  },

  'it is deleted by mistake and applied again: it has its data': survivesDeletion,
} satisfies Record<string, (living: RunningCluster) => Promise<void>>;

/** A switchover or an election on busy cores takes up to 10 s. A pause this long is an outage. */
const downtimeMs = 45_000;

/** Whether an engine has no such phase. */
function isLeftOut(phase: Phase, { configChange, changeAs, hasTls, isSlow }: Lifecycle): boolean {
  switch (phase) {
    case 'spec.config changes: every member applies it':
      return !configChange;
    case 'it gets users and databases':
      return !changeAs;
    case 'spec.pod changes: a rolling update applies it':
      return isSlow === true;
    case 'TLS is enabled without downtime':
      return !hasTls;
    default:
      return false;
  }
}

/** Runs the phases in order, skipping the rest after a failure. Returns which phases have passed so far. */
export function lifecycleTest(seen: Seen, name: string, lifecycle: Lifecycle): Results {
  const passed: Results = {};
  const cluster = runningCluster(seen, name, lifecycle);
  const tell = sequentialPhases();
  let clients: ReturnType<NonNullable<Lifecycle['beside']>> | undefined;
  after(() => clients?.stop());
  after(cluster.remove);
  for (const [phase, happens] of Object.entries(phases)) {
    if (isLeftOut(phase as Phase, lifecycle)) continue;
    passed[phase as Phase] = false;
    tell(phase, async (t) => {
      const begun = seen.watched.decisions(name).length;
      await happens(cluster);
      await cluster.servesAll();
      t.diagnostic(cluster.takePause(phase.endsWith('without downtime') ? downtimeMs : undefined));
      clients ??= lifecycle.beside?.(cluster);
      if (clients) t.diagnostic(await clients.verify());
      await lifecycle.also?.[phase as Phase]?.(cluster, (step, why = '') =>
        doneTo(step, why, seen.watched.decisions(name).slice(begun)),
      );
      passed[phase as Phase] = true;
    });
  }
  tell('it is deleted with all its objects when retention is off', async () => {
    await cluster.finish();
    await clients?.stop();
    await cluster.patch({ storage: { keepAfterDelete: 0 } });
    await cluster.until('that is seen', () => /"keepAfterDelete":0/.test(JSON.stringify(cluster.resource())));
    await cluster.settles(cluster.pods().length);
    await seen.stage.kubectl('delete', cluster.kind, name, '--wait=false');
    const { pods, claims, services } = seen.watched;
    await cluster.until('nothing is left', () =>
      [pods, claims, services].every((left) => left(name).length === 0),
    );
  });
  return passed;
}

/** Tests that form one scenario. Each may take twenty minutes: up to six members roll while other lifecycles run. */
export function sequentialPhases(): (what: string, tell: (t: TestContext) => Promise<void>) => void {
  let isOver = false;
  return (what, tell) =>
    void test(what, { timeout: 1_200_000 }, async (t) => {
      if (isOver) return t.skip('a chapter before it failed');
      isOver = true;
      // The reporter holds back every suite until those before it have ended, which may take an hour.
      await tell(t).catch((error: unknown) => {
        console.log(`FAILED ${t.fullName}: ${messageOf(error)}`);
        throw error;
      });
      console.log(`passed ${t.fullName}`);
      isOver = false;
    });
}

/** The targets of this step in these reconciles, in order. */
const doneTo = (step: string, why: string, passes: Decision[]): string[] =>
  passes.flatMap(({ steps }) =>
    steps.flatMap((each) =>
      each.step === step && each.why.includes(why) && each.outcome === 'done' ? (each.subject ?? '') : [],
    ),
  );

const imageOf = (pod: KubeObject): string =>
  (pod['spec'] as { containers: { image: string }[] }).containers[0]?.image ?? '';
