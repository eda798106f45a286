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
import { type ConfigChange, takesConfig } from './config.ts';
import { becomesAnother, isDrilled } from './copy.ts';
import { type Living, living, podName, uidsOf } from './living.ts';
import type { Results } from './readme-table.ts';
import { turnsToTls } from './tls.ts';
import { isHadBack } from './undo.ts';
import { hasUsers, type User } from './users.ts';

/**
 * The life of a cluster on real servers, the same chapters for every engine. Clients write all the time. After each
 * chapter the cluster is whole again, and no write that was acknowledged is missing.
 */

/** What the chapters have to know of an engine. */
export interface Life {
  engine: string;
  /** What has to be there before. */
  needs?: KubeObject[];
  /** What it is created with, and how many members that makes. */
  spec: object;
  members: number;
  /** What makes it larger, and how many members there are then; what makes it as small as before. */
  growth: { spec: object; members: number; back: object };
  /** What makes it run another version, which stands in its members' image. */
  upgrade: { spec: object; version: string };
  /** What selects the version that the smoke test runs, if that is not the one of `upgrade`. */
  inGate?: object;
  /** Other settings for its `spec.config`. */
  configChange?: ConfigChange;
  /** Each start of a member takes long. So its pods get another setting together with the version. */
  isSlow?: true;
  /** How many services it has; two, if absent. */
  services?(members: number, spec: object): number;
  /** Where clients come to, and how they write and read. */
  port: number;
  connect(endpoint: string, options: { timeoutMs: number; tls?: TrustedName | undefined }): Store;
  /** A client that is served also while no replica is left, where that of `connect` waits for one. Its writes may be lost. */
  connectAlone?: Life['connect'];
  /** Its members speak TLS where its spec asks for that with `tls: {}`. */
  hasTls?: true;
  /** What its spec gets together with that. */
  withTls?: object;
  /** Changes something in the database of a user, where its spec can have users; rejects if that may not come. */
  changeAs?(endpoint: string, user: User): Promise<void>;
  /** What the cluster that a backup becomes has of its own, and how many members that makes. */
  copy: { spec: object; members: number };
  /** Who is struck first, in the engine's word for its role; without that, the first member. */
  leader?: string;
  /** Each member has data that no other one has: it has a client of its own, and what was on a lost disk is lost. */
  isEachAlone?: boolean;
  /** Clients of another kind, which begin once it is there. What they answer after each chapter is printed. */
  beside?(living: Living): { verify(): Promise<string>; stop(): Promise<void> };
  /** What else is true of this engine after a chapter. */
  also?: Partial<Record<Chapter, (living: Living, did: (step: string) => string[]) => void | Promise<void>>>;
}

export type Chapter = keyof typeof chapters;

const labelled = { pod: { labels: { team: 'shop' } } };
const hasLabel = ({ metadata }: KubeObject) => metadata.labels?.['team'] === 'shop';

export const chapters = {
  async 'it is created'({ life, apply, rests, seen }: Living) {
    for (const object of life.needs ?? []) await seen.stage.apply(object);
    await apply(life.spec);
    await rests(life.members);
  },

  async 'it grows'({ life: { growth }, patch, rests }: Living) {
    await patch(growth.spec);
    await rests(growth.members);
  },

  async 'a process is killed: it is started again in its pod'(living: Living) {
    const { until, leader, pod, pods, rests, seen } = living;
    const [name, uids] = [leader(), uidsOf(pods())];
    const container = containerOf(pod(name));
    const isSent = async () => (await seen.stage.node.signal([pod(name)], 'SIGKILL')) > 0;
    await until(`${name} has a process to kill`, isSent);
    await until(`${name} is started again`, () => containerOf(pod(name)) !== container);
    await rests(uids.length);
    assert.deepEqual(uidsOf(pods()), uids);
  },

  async 'a pod is lost: it returns with its data'({ leader, pods, loses, rests }: Living) {
    const before = pods();
    await loses(`pod/${leader()}`);
    await rests(before.length);
    assert.equal(namesOf(pods()), namesOf(before));
  },

  async 'a pod is lost with its disk: there is a member with a new one'(living: Living) {
    const { leader, pods, loses, rests, renewWriter } = living;
    const [name, count] = [leader(), pods().length];
    await renewWriter(name, () => loses(`pvc/${name}`, `pod/${name}`));
    await rests(count);
  },

  async 'it shrinks'({ life: { growth, members }, patch, rests }: Living) {
    await patch(growth.back);
    await rests(members);
  },

  async 'a setting of its pods is changed: one after another gets it'(living: Living) {
    const { patch, pods, rests, oneByOne } = living;
    const count = pods().length;
    await patch(labelled);
    await oneByOne('has its new label', hasLabel);
    await rests(count);
  },

  'a setting of the database is changed: each member has it': takesConfig,

  async 'it is upgraded, one member after another'(living: Living) {
    const { patch, pods, rests, oneByOne, resource } = living;
    const { upgrade, isSlow } = living.life;
    const count = pods().length;
    await patch({ ...upgrade.spec, ...(isSlow && labelled) });
    await oneByOne(
      `runs ${upgrade.version}`,
      (pod) => imageOf(pod).includes(upgrade.version) && (!isSlow || hasLabel(pod)),
    );
    await rests(count);
    assert.match(String(statusOf(resource())['currentVersion']), RegExp(`${upgrade.version}$`));
  },

  'it has users and databases of their own': hasUsers,

  'a backup of it becomes another cluster': becomesAnother,

  'that backup passes a drill': isDrilled,

  'it turns to TLS while it serves': turnsToTls,

  async 'all pods and services are lost at once: it returns with its data'(living: Living) {
    const { pods, loses, rests, seen, name } = living;
    const before = pods();
    const services = seen.watched.services(name);
    await loses(...before.map(podName), ...services.map(({ metadata }) => `service/${metadata.name}`));
    await rests(before.length);
    assert.equal(namesOf(pods()), namesOf(before));
  },

  'it is deleted by mistake and applied again: it has its data': isHadBack,
} satisfies Record<string, (living: Living) => Promise<void>>;

/** Whether an engine has no such phase. */
function isLeftOut(chapter: Chapter, { configChange, changeAs, hasTls, isSlow }: Life): boolean {
  switch (chapter) {
    case 'a setting of the database is changed: each member has it':
      return !configChange;
    case 'it has users and databases of their own':
      return !changeAs;
    case 'a setting of its pods is changed: one after another gets it':
      return isSlow === true;
    case 'it turns to TLS while it serves':
      return !hasTls;
    default:
      return false;
  }
}

/**
 * Tells all chapters of one life in their order; after one that failed there is nothing to go on with.
 * Answers whether each chapter has passed so far.
 */
export function tellLife(seen: Seen, name: string, life: Life): Results {
  const passed: Results = {};
  const cluster = living(seen, name, life);
  const tell = storyteller();
  let clients: ReturnType<NonNullable<Life['beside']>> | undefined;
  after(() => clients?.stop());
  after(cluster.remove);
  for (const [chapter, happens] of Object.entries(chapters)) {
    if (isLeftOut(chapter as Chapter, life)) continue;
    passed[chapter as Chapter] = false;
    tell(chapter, async (t) => {
      const begun = seen.watched.decisions(name).length;
      await happens(cluster);
      await cluster.servesAll();
      t.diagnostic(cluster.takePause());
      clients ??= life.beside?.(cluster);
      if (clients) t.diagnostic(await clients.verify());
      await life.also?.[chapter as Chapter]?.(cluster, (step) =>
        doneTo(step, seen.watched.decisions(name).slice(begun)),
      );
      passed[chapter as Chapter] = true;
    });
  }
  tell('it is deleted, with all that it has, where nothing is to be kept', async () => {
    await cluster.finish();
    await clients?.stop();
    await cluster.patch({ storage: { keepAfterDelete: 0 } });
    await cluster.until('that is seen', () => /"keepAfterDelete":0/.test(JSON.stringify(cluster.resource())));
    await cluster.rests(cluster.pods().length);
    await seen.stage.kubectl('delete', cluster.kind, name, '--wait=false');
    const { pods, claims, services } = seen.watched;
    await cluster.until('nothing is left', () =>
      [pods, claims, services].every((left) => left(name).length === 0),
    );
  });
  return passed;
}

/** Tests that are one story. Each may take twenty minutes: six members may get new pods, one after another, beside other lives. */
export function storyteller(): (what: string, tell: (t: TestContext) => Promise<void>) => void {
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

/** What this step was done to in these passes, in order. */
const doneTo = (step: string, passes: Decision[]): string[] =>
  passes.flatMap(({ steps }) =>
    steps.flatMap((each) => (each.step === step && each.outcome === 'done' ? (each.subject ?? '') : [])),
  );

const imageOf = (pod: KubeObject): string =>
  (pod['spec'] as { containers: { image: string }[] }).containers[0]?.image ?? '';
