import type { Blocked, Reason } from '../../reconciler/contract.ts';
import { mayRun } from '../arbiter/in-force.ts';
import type { PodFact, PvcFact } from '../facts/facts.ts';
import { type Replacing, replaceNow, whyNotReplaced } from '../nodes/replace.ts';
import { leads } from '../nodes/state.ts';
import { templateOf } from '../objects/member-template.ts';
import { quantityOf } from '../spec/quantity.ts';
import { isOpen } from '../state.ts';
import type { Choice, World } from '../world.ts';
import { bytesOf, fittingShare, intendedSize, isBound, isOutdated, mostUsed, peersOf } from './size.ts';
import { readingOf } from './use.ts';

/**
 * A PVC can neither shrink nor change its class. So its member is replaced: one at a time, only while the cluster is
 * otherwise healthy, and the leader last. Pure.
 */

export const migrating = 'StorageMigrating';
const refused = 'StorageRefused';

interface Migration {
  /** For the condition SpecApplied. */
  reason: Reason;
  message: string;
  /** The member whose turn it is. */
  next?: PodFact;
  blocked?: Blocked;
}

/** `undefined` if no PVC is outdated. */
export function migrationOf<Where extends World>(
  world: Where,
  { whyIrreplaceable }: Replacing<Where>,
): Migration | undefined {
  const { claims, pods, template, notes } = world;
  const outdated = claims.filter((claim) => isBound(claim) && isOutdated(world, claim));
  if (outdated.length === 0) return undefined;
  const changed = `${template.paths.claim} needs new PVCs for ${outdated.map(({ name }) => name).join(', ')}`;
  if (!whyIrreplaceable || template.members < 2) {
    const who = whyIrreplaceable ? 'a single member' : 'the members of this kind';
    const message = `${changed}, but ${who} cannot be replaced. Restore a backup into a new cluster, or undo the edit`;
    return { reason: 'StorageNotReplaceable', message };
  }
  const fitting = outdated.filter((claim) => whyUnfit(world, claim) === undefined);
  const [first] = outdated;
  if (first && fitting.length === 0) {
    const blocked = {
      rule: `a member moves to a smaller volume only if its data fills at most ${fittingShare * 100} % of it`,
      evidence: whyUnfit(world, first) ?? '',
      action: `raise the size in ${template.paths.claim}, or delete data`,
    };
    return { reason: refused, message: `${changed}, but ${blocked.evidence}`, blocked };
  }
  const [next] = pods
    .filter(({ name }) => fitting.some((claim) => claim.name === name))
    .sort((a, b) => Number(leads(world, a)) - Number(leads(world, b)));
  const mayStart = isOpen(notes) && !notes?.switchover;
  const message = `${changed}. These members are replaced one at a time`;
  return { reason: migrating, message, ...(mayStart && next && { next }) };
}

/** A new member may get the data of any member of its group. */
function whyUnfit(world: World, claim: PvcFact): string | undefined {
  const size = intendedSize(world, templateOf(world, claim));
  if (size === undefined || bytesOf(size) >= bytesOf(claim.size)) return undefined;
  const peers = peersOf(world, claim.group);
  const used = mostUsed(world, peers) ?? 0;
  if (used > fittingShare * bytesOf(size))
    return `a member holds ${quantityOf(used)}, which needs a size of ${quantityOf(used / fittingShare)}, not ${size}`;
  const unknown = peers.find(({ name }) => readingOf(world.facts, name) === undefined);
  return unknown && `the volume use of ${unknown.name} is unknown, so its data may not fit into ${size}`;
}

/** The member whose turn it is gives up its leadership in the runbook, see `whyLeaving`. */
export function withOutgoing<Where extends World>(world: Where, replacing: Replacing<Where>): Where {
  const next = mayRun(world, 'planned') && migrationOf(world, replacing)?.next;
  return next ? { ...world, outgoing: next.name } : world;
}

/** For an idle cluster. */
export function storageMove<Where extends World>(
  world: Where,
  [, decided]: Choice,
  replacing: Replacing<Where>,
): Choice | undefined {
  const migration = migrationOf(world, replacing);
  if (!migration || decided.blocked || decided.steps?.some(({ independent }) => !independent))
    return undefined;
  const { next, blocked, message } = migration;
  if (blocked) return [refused, { ...decided, message, blocked }];
  if (!next) return undefined;
  const moved = world.claims.filter((claim) => !isOutdated(world, claim));
  const why = replacing.whyUnsettled?.(world, moved) ?? whyNotReplaced(world, replacing, next);
  if (why === undefined)
    return [migrating, replaceNow(world, replacing, next, `${world.template.paths.claim} changed`)];
  const waiting = `${next.name} needs a new PVC, but is not replaced yet: ${why}`;
  return [migrating, { ...decided, message: waiting, about: [next.name], requeueAfterMs: 5000 }];
}
