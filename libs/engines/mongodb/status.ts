import { servesIn } from '../../members/facts/serving.ts';
import type { Decided } from '../../members/index.ts';
import { lowestVersion } from '../../members/spec/versions.ts';
import { statusFor } from '../../members/status/status.ts';
import type { ClusterStatus, Reason } from '../../reconciler/contract.ts';
import { namesIn, type World } from './topology.ts';

/** A replica set is available while it has a primary. */
export function statusOf(world: World, reason: Reason, decided: Decided): ClusterStatus {
  const { members, set, pods, template, notes, askedVersion } = world;
  const ready = pods.filter((pod) => servesIn(world, pod)).map(({ name }) => name);
  const lowest = lowestVersion(pods.flatMap(({ version }) => version || [])) ?? template.version;
  const formed = notes?.formed === true;
  const present = members.filter(({ name }) => namesIn(set).includes(name)).length;
  return statusFor(world, reason, decided, {
    // A member that Quorate cannot reach may still be primary.
    serves: formed && members.some(({ report }) => report?.primary),
    sentence: 'the primary accepts writes',
    ready,
    unready: members.map(({ name }) => name).filter((name) => !ready.includes(name)),
    wanted: template.members,
    present,
    currentVersion: lowest,
    formed,
    targetVersion: formed && lowest !== askedVersion ? askedVersion : undefined,
    advice: 'Members are updated one at a time.',
  });
}
