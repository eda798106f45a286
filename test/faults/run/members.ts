import { z } from 'zod';
import type { TestCluster } from '../../e2e/cluster.ts';
import { statusOf } from '../../e2e/stage.ts';
import { ownedKinds, type Scene, subjectOf } from './scene.ts';

/** The members that an action targets. */
export const choice = z.enum(['newest', 'oldest', 'leader', 'follower', 'any', 'all']).default('follower');

/** The names of the target pods. `follower` and `any` choose at random. */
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
    case 'all':
      return names;
  }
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
