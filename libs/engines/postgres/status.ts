import type { Decided } from '../../members/index.ts';
import { lowestVersion } from '../../members/spec/versions.ts';
import { statusFor } from '../../members/status/status.ts';
import type { ClusterStatus, Condition, Reason } from '../../reconciler/contract.ts';
import { localeConflict } from './situations/locale.ts';
import { slotsSurvive } from './situations/slots.ts';
import { followsSource } from './source/mode.ts';
import { awaitsReplica, isRunningPrimary, partition, type Server, type World } from './topology.ts';

/** A PostgreSQL cluster is available while its primary accepts writes. Pure. */
export function statusOf(world: World, reason: Reason, decided: Decided): ClusterStatus {
  const { servers, primary, replicas, pods, template, notes, askedVersion } = world;
  const serves = ({ report, pod }: Server) => pod && report && (report.isPrimary || report.isLinked);
  const ready = servers
    .filter((server) => serves(server) && (server === primary || !server.report?.isPrimary))
    .map(({ name }) => name);
  const lowest = lowestVersion(pods.flatMap(({ version }) => version || [])) ?? template.version;
  const formed = notes?.formed === true;
  const status = statusFor(world, reason, decided, {
    // A primary that Quorate cannot reach may still serve clients.
    serves:
      formed &&
      !awaitsReplica(world) &&
      !notes.successor?.fenced &&
      partition.causes(world).length === 0 &&
      (isRunningPrimary(primary) || replicas.some(({ report }) => report?.isLinked)),
    sentence:
      followsSource(world) || primary?.report?.isSuperseded
        ? 'the primary is read-only'
        : 'the primary accepts writes',
    ready,
    unready: servers.map(({ name }) => name).filter((name) => !ready.includes(name)),
    wanted: template.members,
    present: servers.length,
    currentVersion: lowest,
    formed,
    targetVersion: formed && lowest !== askedVersion ? askedVersion : undefined,
    advice: 'Members are updated one at a time.',
  });
  const conflict = localeConflict(world);
  const conditions = status.conditions.map(
    (each): Condition =>
      conflict && each.type === 'SpecApplied'
        ? { type: each.type, status: 'False', reason: 'LocaleRefused', message: conflict.evidence }
        : each,
  );
  return { ...status, conditions: [...conditions, ...slotsSurvive(world)] };
}
