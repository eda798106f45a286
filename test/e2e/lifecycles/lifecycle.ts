import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { namesOf } from '../look.ts';
import { statusOf } from '../stage.ts';
import type { RunningCluster } from './running-cluster.ts';

/** An engine's cluster in the end-to-end tests. */
export interface Lifecycle {
  engine: string;
  /** Objects to create first. */
  needs?: KubeObject[];
  /** The initial spec and its member count. */
  spec: object;
  members: number;
  /** The upgrade patch, and the version expected in the members' image. */
  upgrade: { spec: object; version: string };
  /** Selects the smoke test's version, if it differs from that of `upgrade`. */
  inGate?: object;
  /** The number of Services; two by default. */
  services?(members: number, spec: object): number;
  /** The client port. */
  port: number;
  /** The spec overrides and member count of the restored cluster. */
  copy: { spec: object; members: number };
  /** The engine's name for the role that faults hit first. Defaults to the first member. */
  leader?: string;
  /** No replication: each member has its own data, and a lost disk means lost data. */
  isEachAlone?: boolean;
}

const labelled = { pod: { labels: { team: 'shop' } } };
const hasLabel = ({ metadata }: KubeObject) => metadata.labels?.['team'] === 'shop';

/** Steps that several tests share. */
export const phases = {
  async 'it is created'({ lifecycle, apply, settles, seen }: RunningCluster) {
    for (const object of lifecycle.needs ?? []) await seen.stage.apply(object);
    await apply(lifecycle.spec);
    await settles(lifecycle.members);
  },

  async 'a pod is lost: it returns with its data'({ leader, pods, loses, settles }: RunningCluster) {
    const before = pods();
    await loses(`pod/${leader()}`);
    await settles(before.length);
    assert.equal(namesOf(pods()), namesOf(before));
  },

  async 'a pod and its PVC are lost: the member is replaced'(living: RunningCluster) {
    const { leader, pods, loses, settles } = living;
    const [name, count] = [leader(), pods().length];
    await loses(`pvc/${name}`, `pod/${name}`);
    await settles(count);
  },

  async 'spec.pod changes: a rolling update applies it'(living: RunningCluster) {
    const { patch, pods, settles, oneByOne } = living;
    const count = pods().length;
    await patch(labelled);
    await oneByOne('has its new label', hasLabel);
    await settles(count);
  },

  async 'it is upgraded, one member after another'(living: RunningCluster) {
    const { patch, pods, settles, oneByOne, resource } = living;
    const { upgrade } = living.lifecycle;
    const count = pods().length;
    await patch(upgrade.spec);
    await oneByOne(`runs ${upgrade.version}`, (pod) => imageOf(pod).includes(upgrade.version));
    await settles(count);
    assert.match(String(statusOf(resource())['currentVersion']), RegExp(`${upgrade.version}$`));
  },
} satisfies Record<string, (living: RunningCluster) => Promise<void>>;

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

const imageOf = (pod: KubeObject): string =>
  (pod['spec'] as { containers: { image: string }[] }).containers[0]?.image ?? '';
