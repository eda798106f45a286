import { z } from 'zod';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { TestCluster } from '../../e2e/cluster.ts';
import { restartsOf } from '../../e2e/look.ts';
import { statusOf } from '../../e2e/stage.ts';
import { ownedKinds, type Scene, subjectOf } from './scene.ts';

/** The members that an action targets. */
export const choice = z
  .enum(['newest', 'oldest', 'leader', 'follower', 'any', 'two', 'all'])
  .default('follower');

/** The names of the target pods. `follower`, `any` and `two` choose at random. */
export async function chooseMembers(
  { random }: Scene,
  cluster: TestCluster,
  which: z.infer<typeof choice>,
): Promise<string[]> {
  const names = cluster.pods().map(({ metadata }) => metadata.name);
  const given = (name: string | undefined) => {
    if (name === undefined) throw new Error(`${cluster.name} has no members`);
    return [name];
  };
  switch (which) {
    case 'newest':
      return given(names.at(-1));
    case 'oldest':
      return given(names[0]);
    case 'leader':
      return [(await cluster.roles()).leader];
    case 'follower':
      return [random.pick((await cluster.roles()).followers)];
    case 'any':
      return [random.pick(names)];
    case 'two': {
      const spared = random.pick(names);
      return names.filter((name) => name !== spared).slice(0, 2);
    }
    case 'all':
      return names;
  }
}

/** Applies a fault to each target pod, and remembers the pods. */
export async function hit(
  scene: Scene,
  name: string,
  which: z.infer<typeof choice>,
  strike: (pod: string) => Promise<unknown>,
): Promise<void> {
  const subject = subjectOf(scene, name);
  const pods = await chooseMembers(scene, subject.cluster, which);
  for (const pod of pods.map(subject.cluster.pod)) subject.hit.set(pod.metadata.uid ?? '', restartsOf(pod));
  await Promise.all(pods.map(strike));
}

/** Waits until each member that was hit has restarted or lost its pod. */
export async function untilHit(scene: Scene, name: string, limitMs: number): Promise<void> {
  const { cluster, hit } = subjectOf(scene, name);
  const showsIt = (pod: KubeObject) => restartsOf(pod) > (hit.get(pod.metadata.uid ?? '') ?? -1);
  await cluster.until('what was hit shows it', () => cluster.pods().every(showsIt), limitMs);
  hit.clear();
}

/** Waits until every cluster matches its latest spec, and deleted ones have left nothing behind. */
export async function settleAll(scene: Scene, limitMs: number): Promise<void> {
  await Promise.all([...scene.subjects.keys()].map((name) => settle(scene, name, limitMs)));
}

async function settle(scene: Scene, name: string, limitMs: number): Promise<void> {
  const subject = subjectOf(scene, name);
  const { cluster, size, version } = subject;
  const { stage, watched } = scene;
  if (size > 0) {
    const isUpgraded = () => {
      const { currentVersion, targetVersion } = statusOf(watched.resource(name));
      return currentVersion === version && targetVersion === undefined;
    };
    if (version !== undefined) await cluster.until(`all run ${version}`, isUpgraded, limitMs);
    return cluster.settled(size, limitMs);
  }
  await cluster.until(
    'nothing it owned is left',
    async () => (await stage.list(ownedKinds, `etcd_cluster=${name}`)).length === 0,
    limitMs,
  );
  if (subject.held) await stage.kubectl('patch', 'etcd', name, '--type=merge', '-p', release);
  subject.held = false;
  await cluster.until('it is gone', () => watched.resource(name) === undefined, limitMs);
}

const release = JSON.stringify({ metadata: { finalizers: null } });
