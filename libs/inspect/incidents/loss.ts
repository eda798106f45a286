import type { Episode } from './episodes.ts';
import type { IncidentCause, Loss } from './incident.ts';
import type { Succession } from './leaders.ts';
import { conditionIn, type Sighting } from './sightings.ts';

/**
 * Whether an episode can have lost acknowledged writes. Quorate does not read the data, so this follows from the condition
 * Durable before the fault, and from what the members have lost since. Pure.
 */

const possible = (why: string): Loss => ({ verdict: 'Possible', why });
const none = (why: string): Loss => ({ verdict: 'None', why });

export const noLoss: Loss = none('No member was affected.');

/** The members whose PVC is gone or going at some time. Without PVCs, those whose server has ended. */
function withoutData({ before, sightings, hits }: Episode): string[] {
  const claimsIn = ({ facts }: Sighting) => (facts.claims?.ok ? facts.claims.value : undefined);
  const claims = (before && claimsIn(before)) ?? [];
  return hits.flatMap(({ member }) => {
    const uid = claims.find(({ name }) => name === member)?.uid;
    const hasLost = (sighting: Sighting): boolean =>
      uid === undefined
        ? sighting.members.get(member)?.process !== before?.members.get(member)?.process
        : claimsIn(sighting)?.some((claim) => claim.uid === uid && !claim.deleting) === false;
    return sightings.some(hasLost) ? member : [];
  });
}

/** What Quorate or a user has said of a loss. */
function admitted({ before, sightings }: Episode): Loss | undefined {
  const earlier = before && conditionIn(before, 'Durable', 'False')?.message;
  for (const sighting of sightings) {
    const { reason, message } = conditionIn(sighting, 'Durable', 'False') ?? {};
    if (reason === 'PowerLost' && message !== earlier) return possible(`Durable reports that ${message}.`);
    const accepted = sighting.facts.resource?.acceptedLoss;
    if (before && accepted !== undefined && accepted !== before.facts.resource?.acceptedLoss)
      return possible(`A user accepted a permanent loss, so that the cluster could go on: ${accepted}.`);
  }
  return undefined;
}

export function lossOf(episode: Episode, cause: IncidentCause, successions: Succession[]): Loss {
  const said = admitted(episode);
  if (said) return said;
  const { before } = episode;
  const emptied = withoutData(episode);
  const failover = successions.find(({ change }) => !change.isSwitchover);
  const hasLostMemory = cause.kind === 'Node' || cause.kind === 'Disk';
  if (before && !failover && emptied.length === 0 && !hasLostMemory)
    return none('There was no failover, and every member kept its volume.');

  const durable = before?.conditions.find(({ type }) => type === 'Durable');
  if (!before || !durable)
    return { verdict: 'Unknown', why: 'No record says how many members had each write before the fault.' };
  const { reason = '', message } = durable;
  const promise = `Before the fault, Durable said: ${message}.`;
  if (emptied.length * 2 >= before.members.size)
    return possible(`${emptied.join(', ')} lost ${emptied.length > 1 ? 'their' : 'its'} data. ${promise}`);
  const hasLostPrimary = failover !== undefined || Boolean(before.members.get(cause.member ?? '')?.leadsAs);
  if (
    ['Asynchronous', 'SingleCopy', 'NoVolumes'].includes(reason) &&
    (hasLostPrimary || before.members.size < 2)
  )
    return possible(promise);
  // A warning about faults that did not happen would read as a contradiction.
  return none(
    `The other members had every acknowledged write.${durable.status === 'True' ? ` ${promise}` : ''}`,
  );
}
