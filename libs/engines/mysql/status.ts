import type { Decided } from '../../members/index.ts';
import { isFollowing } from '../../members/source/state.ts';
import { lowestVersion } from '../../members/spec/versions.ts';
import { condition, statusFor } from '../../members/status/status.ts';
import type { ClusterStatus, Condition, Reason } from '../../reconciler/contract.ts';
import { mysqlResource } from './resource.ts';
import { roles } from './rules.ts';
import { isFenced } from './situations/source.ts';
import type { World } from './topology.ts';

/** A MySQL cluster is available while its group has a primary. Pure. */
export function statusOf(world: World, reason: Reason, decided: Decided): ClusterStatus {
  const { servers, group, primary, pods, template, notes, askedVersion } = world;
  const ready = group.map(({ name }) => name);
  const lowest = lowestVersion(pods.flatMap(({ version }) => version || [])) ?? template.version;
  const formed = notes?.formed === true;
  // A primary too busy to respond still counts if the other members can reach it. But not a new one that has never
  // responded: it holds all queries until it has applied its backlog, and is not in the Service yet.
  const inService = pods.filter(({ role }) => role === roles.primary).map(({ name }) => name);
  const isLed = group.some(({ report }) =>
    report.group.some(({ name, isPrimary, isHeard }) => isPrimary && isHeard && inService.includes(name)),
  );
  const serves = formed && (primary !== undefined || isLed) && !isFenced(world);
  const sentence = isFollowing(notes?.source) ? 'the primary serves reads' : 'the primary accepts writes';
  const status = statusFor(world, reason, decided, {
    serves,
    sentence,
    ready,
    unready: servers.map(({ name }) => name).filter((name) => !ready.includes(name)),
    wanted: template.members,
    present: servers.length,
    currentVersion: lowest,
    formed,
    targetVersion: formed && lowest !== askedVersion ? askedVersion : undefined,
    advice: 'Members are updated one at a time.',
  });
  // Users of Oracle's operator wait for this condition.
  const isReady = condition('Ready', serves, ['Serving', sentence], [reason, decided.message]);
  return { ...status, conditions: [isReady, ...status.conditions, ...understood(world)] };
}

/** The CRD preserves unknown fields, as Oracle's did. */
function understood({ spec }: World): Condition[] {
  const unknown = Object.keys(spec)
    .filter((field) => !(field in mysqlResource.spec.shape))
    .sort();
  if (unknown.length === 0) return [];
  const message = `unknown fields are ignored: ${unknown.map((field) => `spec.${field}`).join(', ')}`.slice(
    0,
    1000,
  );
  return [{ type: 'SpecUnderstood', status: 'False', reason: 'UnknownFields', message }];
}
