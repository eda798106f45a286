import { type Answer, acceptLossAnnotation, type Decided, type World } from '../../sdk/plan.ts';
import type { NatsSpec } from './resource.ts';
import type { NatsMemberStatus } from './rules.ts';

/**
 * When a lost member is removed from the meta group, NATS creates its streams anew on other members. A stream that had no other
 * replica is then empty, and its clients get no error. So the removal waits until the user accepts that loss. Pure.
 */

/** The streams that the meta group knows, and that no member has. */
export interface LostStreams {
  count: number;
  /** The first few. */
  names: string[];
}

/** Why the lost member `name` must stay in the meta group for now. `undefined` if it may be removed. */
export function streamsLostWith(
  { facts, resource, cluster, template }: World<NatsSpec, Answer<NatsMemberStatus>>,
  name: string,
): Decided | undefined {
  const { lostStreams } = facts as { lostStreams?: Answer<LostStreams> };
  // A cluster without volumes has given up its data by choice.
  if (!lostStreams || !template.claim || resource.acceptedLoss === name) return undefined;
  if (!lostStreams.ok)
    return { message: `${name} is lost; waiting for the list of streams`, requeueAfterMs: 1000 };
  const { count, names } = lostStreams.value;
  if (count === 0) return undefined;
  const more = count > names.length ? ` and ${count - names.length} more` : '';
  const evidence = `${name} has lost its data, and no other member has a replica of these streams: ${names.join(', ')}${more}`;
  const blocked = {
    rule: 'a lost stream is not replaced by an empty one until that is accepted',
    evidence,
    action: `restore a backup, or go on with these streams empty: quorate recover nats/${cluster.namespace}/${cluster.name}, or set the annotation ${acceptLossAnnotation}=${name}`,
    loss: name,
    recovery: {
      does: `replace ${name}, and create its streams again, empty`,
      loses: `the messages and consumers' positions of ${names.join(', ')}${more}`,
    },
  };
  return { message: evidence, about: [name], blocked, requeueAfterMs: 5000 };
}
