import {
  type Decided,
  giveRole,
  memberName,
  recordNotes,
  type Situation,
  takeRole,
} from '../../../members/index.ts';
import { partsOf } from '../../../members/spec/versions.ts';
import { deletions } from '../../../members/steps/deletions.ts';
import { createMember, deletePod } from '../../../members/steps/plan.ts';
import { keepClaim } from '../../../members/storage/keep-until.ts';
import { highestNumber } from '../../../members/world.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import { longestWait } from '../config.ts';
import { formedLine } from '../pod/files.ts';
import { logicalLine, upgradeLine } from '../pod/major-upgrade.ts';
import { roles } from '../rules.ts';
import type { BringRest } from '../steps/index.ts';
import { leaderAt, processOf } from '../steps/plan.ts';
import { isLeading, isLiving, type World } from '../topology.ts';

/**
 * Another major version cannot read the data. So a new member of that version gets all of it from the primary, while clients go on
 * writing there. When it has all, the primary confirms nothing any more, the new one gets the rest, and leads. The volumes of before
 * stay until a person deletes them.
 */

/** So long nobody's writes are confirmed at most while a successor takes over, in milliseconds. */
const takingMs = 60_000;

/** If that was not enough, clients are served for so long before the next try, in milliseconds. */
const pauseMs = 10 * 60_000;

export const majorOf = (version: string): number => partsOf(version).major;

/** Settings for the members of before, so that their data can be brought elsewhere. */
export function givingLines(
  { notes, pods, askedVersion, template, primary }: Omit<World, 'keptLimits'>,
  sizes: readonly string[],
): string[] {
  if (!notes?.formed || (!notes.successor && majorOf(askedVersion) <= majorOf(template.version))) return [];
  const most = longestWait(sizes);
  // This takes a restart, which nobody needs who cannot be upgraded. To take it back takes another one, and obstacles come and go.
  const isLogical =
    notes.successor !== undefined ||
    pods.some(({ config }) => config?.includes(logicalLine)) ||
    primary?.said?.obstacles?.length === 0;
  return [
    `${upgradeLine}: ${most}`,
    ...(isLogical ? [logicalLine] : []),
    // It counts for everybody who follows the log, so it is there only as long as the successor needs it.
    ...(notes.successor ? [`max_slot_wal_keep_size = '${most}'`] : []),
  ];
}

const withoutSuccessor = ({ notes }: World) => {
  if (!notes) throw new Error('there are no notes');
  const { successor: _successor, ...rest } = notes;
  return rest;
};

/** It leads, and still listens to the server of before: until that is over, no client may come. */
export const released: Situation<World> = {
  reason: 'Upgrading',
  decide({ primary }) {
    if (!isLeading(primary) || primary.said.uncopied === undefined) return undefined;
    if (primary.said.uncopied > 0)
      return { message: `${primary.name} leads, and lacks tables`, requeueAfterMs: 1000 };
    const why = `${primary.name}: leads, and listens to nobody any more`;
    const step = { step: 'release', subject: primary.name, why, args: processOf(primary) };
    return { message: why, steps: [step], requeueAfterMs: 50 };
  },
};

/** The primary confirms nothing any more, and its successor gets the rest. */
export const succeeding: Situation<World> = {
  reason: 'Upgrading',
  decide(world) {
    const { notes, primary, successor, servers, template, askedVersion, nowMs } = world;
    const noted = notes?.successor;
    if (noted?.takingAtMs === undefined || !notes?.leader) return undefined;
    const isLate = Math.abs(nowMs - noted.takingAtMs) > takingMs;
    const isAsked = majorOf(askedVersion) === majorOf(noted.version);
    if (isLate || !isAsked || !isLeading(primary) || !isLiving(successor) || successor.said.uncopied !== 0) {
      const { takingAtMs: _takingAtMs, ...waits } = noted;
      const why = `${notes.leader.name} goes on leading: its successor cannot take over now`;
      // Who has slept meanwhile, and still wants to let it lead, finds that the notes have changed.
      const successor = { ...waits, ...(isLate && { triedAtMs: nowMs }) };
      const steps = [recordNotes(world, { ...notes, successor }, why)];
      return { message: why, steps, requeueAfterMs: 100 };
    }
    const why = `${successor.name} takes over from ${primary.name} with version ${noted.version}`;
    const args: BringRest = { ...processOf(successor), primary: processOf(primary) };
    const { name, claim, timeline = 1 } = notes.leader;
    const { upgradingFrom: _from, ...rest } = withoutSuccessor(world);
    const after = {
      ...rest,
      version: noted.version,
      leader: leaderAt(successor, 1),
      before: {
        members: servers.map(({ number }) => number),
        version: template.version,
        atMs: nowMs,
        leader: { name, claim, timeline },
      },
    };
    return {
      message: why,
      steps: [
        { step: 'bringRest', subject: successor.name, why, args, disruptive: true },
        recordNotes(world, after, why),
        // Until that is noted, the successor finds the old primary by this.
        ...takeRole(world, roles.primary),
        { step: 'release', subject: successor.name, why, args: processOf(successor) },
        ...giveRole(roles.primary, successor.pod),
      ],
      requeueAfterMs: 50,
    };
  },
};

/** Members that have the data of before: they end, and their volumes are put aside. */
export const formerLeaving: Situation<World> = {
  reason: 'Upgrading',
  decide({ former, notes, primary }) {
    const { pods, claims } = former;
    // Until another one leads for good, theirs is the only whole copy.
    if (!isLeading(primary) || primary.said.uncopied !== undefined) return undefined;
    const why = `it has the data of version ${notes?.before?.version}`;
    const steps =
      pods.length > 0
        ? pods.filter(({ deleting }) => !deleting).map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`))
        : claims.filter(({ deleting }) => !deleting).map((claim) => keepClaim(claim, null, why, true));
    if (steps.length === 0) return undefined;
    return {
      message: `members of before the upgrade end, and their volumes stay`,
      steps,
      requeueAfterMs: 300,
    };
  },
};

/**
 * It gets to the very version later, as every member does. But for its own there may be no image: then it begins with the one that is
 * asked for by now, and keeps what it has copied.
 */
function withOtherImage(world: World): Decided | undefined {
  const { notes, askedVersion, successor } = world;
  const pod = successor?.pod;
  if (!notes?.successor || pod?.hindrance?.reason !== 'ImagePull') return undefined;
  const { version } = notes.successor;
  if (askedVersion === version) return undefined;
  const why = `${pod.name} has no image of version ${version}, and gets ${askedVersion}`;
  const steps = [
    ...(pod.deleting ? [] : [deletePod(pod, why)]),
    recordNotes(world, { ...notes, successor: { ...notes.successor, version: askedVersion } }, why),
  ];
  return { message: why, about: [pod.name], steps, requeueAfterMs: 300 };
}

/** Another version is asked for, or another server leads, who knows nothing of it. */
export const successorOutdated: Situation<World> = {
  reason: 'Upgrading',
  decide(world) {
    const { notes, askedVersion, successor, primary } = world;
    const noted = notes?.successor;
    if (!noted || !notes) return undefined;
    const isAsked = majorOf(askedVersion) === majorOf(noted.version);
    if (isAsked && notes.leader?.claim === noted.of) return withOtherImage(world);
    const why = isAsked ? 'another server leads by now' : `version ${askedVersion} is asked for`;
    const { pod, claim } = successor ?? {};
    const steps = [
      ...(pod && !pod.deleting ? deletions({ type: 'pod', objects: [pod] }, why) : []),
      ...(claim && !claim.deleting ? deletions({ type: 'claim', objects: [claim] }, why) : []),
      ...(pod || claim || !isLeading(primary)
        ? []
        : [
            { step: 'forgetSuccessor', subject: primary.name, why, args: processOf(primary) },
            recordNotes(world, withoutSuccessor(world), why),
          ]),
    ];
    const name = memberName(world.cluster.name, noted.number);
    return { message: `${name} is given up: ${why}`, about: [name], steps, requeueAfterMs: 300 };
  },
};

/** It stays as it is until a person does something. */
export const refused = (
  evidence: string,
  action: string,
  rule = 'an upgrade brings all data along, or does not begin',
) => {
  const blocked: Blocked = { rule, evidence, action };
  return { message: evidence, blocked, requeueAfterMs: 10_000 };
};

export const upgrading: Situation<World> = {
  reason: 'Upgrading',
  decide(world) {
    const { notes, primary, successor, askedVersion, template } = world;
    if (majorOf(askedVersion) <= majorOf(template.version) || !notes?.leader) return undefined;
    if (!isLeading(primary)) return undefined;
    if (!template.claim)
      return refused('its members have no volumes', 'set spec.version back, and restore a backup');
    if (template.backup?.continuous)
      return refused(
        'with backup.continuous, its log is kept, and no other major version can go on with that',
        'take backup.continuous away; when the upgrade is done, put it back with another place in backup.to',
      );
    const { obstacles } = primary.said;
    if (obstacles?.length)
      return refused(obstacles.slice(0, 5).join('; '), 'do what is said of each; or set spec.version back');
    if (!notes.successor) {
      const waits = { about: [primary.name], requeueAfterMs: 500 };
      if (!obstacles) return { message: `${primary.name} looks what is in the way`, ...waits };
      const number = highestNumber(world) + 1;
      const why = `${memberName(world.cluster.name, number)} is to get all data, and to lead with version ${askedVersion}`;
      const noted = { number, version: askedVersion, of: notes.leader.claim };
      const steps = [recordNotes(world, { ...notes, lastNumber: number, successor: noted }, why)];
      return { message: why, steps, requeueAfterMs: 100 };
    }
    const { number, version } = notes.successor;
    const name = memberName(world.cluster.name, number);
    if (!successor?.pod) {
      const { config } = template;
      const left = [formedLine, upgradeLine, logicalLine, 'max_slot_wal_keep_size'];
      const text = (config?.text ?? '')
        .split('\n')
        .filter((line) => !left.some((begin) => line.startsWith(begin)))
        .join('\n');
      const claims = successor?.claim ? [successor.claim] : [];
      const as = {
        ...world,
        claims,
        template: { ...template, version, ...(config && { config: { ...config, text } }) },
      };
      const why = `gets all data, to lead with version ${version}`;
      return {
        message: `${name}: ${why}`,
        steps: createMember(as, number, 'successor', why),
        requeueAfterMs: 500,
      };
    }
    const waits = { about: [name], requeueAfterMs: 1000 };
    const { pod, said } = successor;
    if (!isLiving(successor) || said?.uncopied === undefined) {
      if (pod.hindrance?.reason !== 'ContainerFailing')
        return {
          message: `${name} gets what is defined in the databases${pod.trouble ? ` (${pod.trouble})` : ''}`,
          ...waits,
        };
      return refused(
        `${name} does not get the data: ${pod.hindrance.words}`,
        `kubectl logs ${name} says more; or set spec.version back`,
      );
    }
    if (said.uncopied > 0) return { message: `${name} has yet to copy ${said.uncopied} tables`, ...waits };
    const againMs = (notes.successor.triedAtMs ?? 0) + pauseMs - world.nowMs;
    if (againMs > 0)
      return {
        message: `${name} did not take over within ${takingMs / 1000} s, and tries it again in ${Math.ceil(againMs / 60_000)} min`,
        ...waits,
        requeueAfterMs: againMs,
      };
    const why = `${name} has all tables: it is to take over`;
    const taking = { ...notes, successor: { ...notes.successor, takingAtMs: world.nowMs } };
    return {
      message: why,
      steps: [
        { step: 'awaitPassedOn', subject: primary.name, why, args: processOf(primary) },
        recordNotes(world, taking, why),
      ],
      requeueAfterMs: 50,
    };
  },
};
