import { isPrimary, isTrue, type Seen, serverOf } from './objects.ts';

/** Checks 6 and 7: how the members differ from those of an earlier moment. */

export type Disruption = 'failover' | 'restart' | 'replacement';

const isLive = ({ metadata }: Seen): boolean => !metadata.deletionTimestamp;
const hasName = (pods: Seen[], { metadata }: Seen): boolean =>
  pods.some((each) => each.metadata.name === metadata.name);

export const restarts = (before: Seen[], members: Seen[]): string[] =>
  before.flatMap((pod) => {
    const { name, uid } = pod.metadata;
    const now = members.filter(isLive).find(({ metadata }) => metadata.uid === uid);
    if (!now) return `${name} was deleted`;
    return serverOf(now)?.containerID === serverOf(pod)?.containerID ? [] : `${name} was restarted`;
  });

/**
 * The name of a primary that fails its readiness probe. It may have lost its label since the previous look. One that lost it
 * earlier is unready because of the failover, and is no reason for it.
 */
export function silentPrimary(previous: Seen[], members: Seen[]): string | undefined {
  const uid = previous.find(isPrimary)?.metadata.uid;
  return members.find((pod) => pod.metadata.uid === uid && !isTrue(pod, 'Ready'))?.metadata.name;
}

export const failovers = (before: Seen[], members: Seen[]): string[] =>
  members
    .filter(
      (pod) =>
        isPrimary(pod) &&
        hasName(
          before.filter((each) => !isPrimary(each)),
          pod,
        ),
    )
    .map(({ metadata }) => `${metadata.name} became the primary`);

export const replacements = (before: Seen[], members: Seen[]): string[] =>
  members.filter((pod) => !hasName(before, pod)).map(({ metadata }) => `${metadata.name} is a new member`);

/** A rolling update takes one member at a time. */
export function downTogether(before: Seen[], members: Seen[]): string[] {
  const down = before.filter((pod) => !hasName(members.filter(isLive), pod));
  return down.length > 1
    ? [`${down.map(({ metadata }) => metadata.name).join(' and ')} are down at once`]
    : [];
}
