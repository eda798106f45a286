import { change, counted, idle, planned, repair, repairOrChange } from '../../../sdk/internal/plan.ts';
import { removal } from '../departure.ts';
import { replaced } from '../pending-updates.ts';
import { health, mayRemove } from '../quorum.ts';
import type { Member } from '../topology.ts';
import type { QuorateWorld, Situation } from '../world.ts';
import { databaseFragmented, databaseFull, databaseShrunk, roomUncounted } from './database.ts';
import { addOneMember } from './learner.ts';
import { quorumRule, troubleOf } from './members.ts';
import { password } from './password.ts';
import { upgrade, upgradeWaits } from './upgrade.ts';

/**
 * Scales the cluster by one member at a time, and orders all other work on a cluster with quorum, in `size` at the end of this
 * file. ../runbook.ts lists members.ts first, so no membership change is in flight here, and the listed members have their pods.
 */

type SizeSituation = Situation<QuorateWorld>;

/** Also completes a replacement: the new member was added first, so the one that it replaces is surplus. */
const scaleIn: SizeSituation = {
  reason: 'ScaleIn',
  decide(world) {
    const { membership } = world;
    const surplus = membership.voters.length - world.template.members;
    if (surplus <= 0) return undefined;
    const outdated = replaced(world).map(({ id }) => id);
    const isOutdated = ({ id }: Member) => outdated.includes(id);
    const candidates = membership.voters
      .filter((voter) => !voter.isLeader || isOutdated(voter))
      .sort((a, b) => byRemovalOrder(a, b, isOutdated));
    const member = candidates.find((candidate) => mayRemove(membership, candidate));
    const goal = `${counted(membership.voters.length, 'member')}, ${world.template.members} wanted`;
    if (!member) {
      return {
        message: `${goal}: no member can be removed, ${health(membership)}`,
        blocked: quorumRule(membership, [goal]),
        requeueAfterMs: 1000,
      };
    }
    const choice = isOutdated(member) ? 'it does not match the spec' : 'it is not the leader';
    return removal(world, member, `there are ${goal}; ${choice}, and the rest keeps quorum`);
  },
};

/**
 * Removal order: unhealthy members, those due for replacement, then the newest. The leader is a candidate only if it is
 * due for replacement, and goes last among those.
 */
const byRemovalOrder = (a: Member, b: Member, isOutdated: (member: Member) => boolean): number =>
  Number(a.healthy) - Number(b.healthy) ||
  Number(isOutdated(b)) - Number(isOutdated(a)) ||
  Number(a.isLeader) - Number(b.isLeader) ||
  (b.number ?? 0) - (a.number ?? 0) ||
  (a.id < b.id ? -1 : 1);

const scaleOut: SizeSituation = {
  reason: 'ScaleOut',
  decide(world) {
    const { length } = world.membership.members;
    const { members: wanted } = world.template;
    return length >= wanted
      ? undefined
      : addOneMember(world, `${counted(length, 'member')}, ${wanted} wanted`);
  },
};

/** Waits while a voter is unhealthy, or while the cluster lacks a voter that `scaleOut` could not add. */
const unhealthy: SizeSituation = {
  reason: 'MemberUnhealthy',
  decide({ membership, template }) {
    const silent = membership.voters.filter((voter) => !voter.healthy);
    if (silent.length === 0 && membership.voters.length >= template.members) return undefined;
    const stateOf = ({ pod }: Member): string => {
      if (!pod) return ' (it has no pod)';
      return pod.deleting ? ' (its pod is being deleted)' : '';
    };
    const who = silent.map((member) => `${member.name}${stateOf(member)}${troubleOf(member)}`);
    return {
      message: `${health(membership)}; not responding: ${who.join(', ')}`,
      about: silent.map((member) => member.name),
      requeueAfterMs: 1000,
    };
  },
};

const healthy: SizeSituation = {
  reason: 'Healthy',
  decide: ({ membership }) => ({ message: `${health(membership)}`, requeueAfterMs: 10_000 }),
};

/** The first situation that applies decides. ../runbook.ts explains the classes of work. */
export const size: SizeSituation[] = [
  change(scaleIn),
  repairOrChange(scaleOut),
  repair(databaseShrunk),
  repair(databaseFull),
  ...password.map(change),
  ...upgradeWaits,
  // Below this line, all voters are healthy. The rolling update in `upgrade` relies on that.
  repair(unhealthy),
  ...upgrade,
  change(roomUncounted),
  planned(databaseFragmented),
  idle(healthy),
];
