import type { SourceStatus } from '../../members/source/status.ts';
import { blockedLines } from '../../reconciler/blocked.ts';
import { type ClusterView, type MemberView, placeOf } from '../fleet/cluster.ts';
import type { Paint } from './paint.ts';

/** Clusters with their members, aligned, as lines of text. Pure. */
export function clusterLines(clusters: readonly ClusterView[], paint: Paint): string[] {
  return clusters.flatMap((cluster, index) => [...(index > 0 ? [''] : []), ...oneCluster(cluster, paint)]);
}

function oneCluster(cluster: ClusterView, paint: Paint): string[] {
  const ready = cluster.members.filter((member) => member.ready).length;
  const wanted = cluster.wanted ?? cluster.members.length;
  const head = [
    paint('bold', cluster.key),
    paint(colourOf(cluster), cluster.phase),
    ...(wanted > 0 ? [`${ready} of ${wanted} ready`] : []),
    ...(cluster.version ? [`version ${cluster.version}`] : []),
  ].join('  ');
  const backups = cluster.backups.map(
    ({ type, holds, message }) => `  ${paint(holds ? 'green' : 'yellow', type)}: ${message}`,
  );
  const warnings = (cluster.warnings ?? []).map((message) => `  ${paint('yellow', 'Warning')}: ${message}`);
  const source = cluster.source ? sourceLines(cluster.source).map((line) => `  ${line}`) : [];
  return [
    head,
    ...memberLines(cluster.members, paint),
    ...doing(cluster, paint),
    ...source,
    ...backups,
    ...warnings,
  ];
}

export function sourceLines({
  name,
  phase,
  lag,
  message,
  pauseSeconds,
  skipped = [],
}: SourceStatus): string[] {
  const details = [
    phase,
    ...(lag ? [`lag ${lag}`] : []),
    ...(pauseSeconds === undefined ? [] : [`writes paused for ${pauseSeconds} s`]),
  ];
  return [
    `Source ${name}: ${details.join(', ')}${message ? `; ${message}` : ''}`,
    ...(phase === 'Promoted' ? [] : skipped.map((text) => `  Not copied: ${text}`)),
  ];
}

function colourOf({ phase, settled }: ClusterView) {
  if (phase === 'Failed') return 'red';
  return settled || phase === 'Complete' ? 'green' : 'yellow';
}

function memberLines(members: readonly MemberView[], paint: Paint): string[] {
  const rows = members.map((member) => [
    `#${member.number ?? '?'}`,
    member.name,
    member.state,
    member.role,
    member.address,
    ...(members.some(({ node }) => node) ? [placeOf(member)] : []),
    member.restarts > 0 ? `${member.restarts} ${member.restarts === 1 ? 'restart' : 'restarts'}` : '',
  ]);
  return align(rows).map((cells, index) => {
    const isReady = members[index]?.ready === true;
    return `  ${cells.map((cell, column) => (column === 2 ? paint(isReady ? 'green' : 'yellow', cell) : cell)).join('  ')}`.trimEnd();
  });
}

/** The active conditions, or the result of the last reconcile if there are none and the cluster is not healthy yet. */
function doing({ notes, settled, lastPass }: ClusterView, paint: Paint): string[] {
  if (notes.length > 0) {
    return notes.flatMap(({ type, message, blocked }) => {
      const name = paint(type === 'Blocked' ? 'red' : 'yellow', type);
      return blocked
        ? [`  ${name}:`, ...blockedLines(blocked).map((line) => `    ${line}`)]
        : [`  ${name}: ${message}`];
    });
  }
  if (settled || !lastPass?.message) return [];
  return [`  ${paint('yellow', lastPass.reason)}: ${lastPass.message}`];
}

/** Pads every cell to the width of its column. */
export function align(rows: readonly string[][]): string[][] {
  const columns = rows[0]?.length ?? 0;
  const widths = Array.from({ length: columns }, (_, column) =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0)),
  );
  return rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)));
}
