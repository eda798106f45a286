import type { KnownCluster } from '../../../libs/inspect/fleet/state.ts';
import type { Paint } from '../../../libs/inspect/text/paint.ts';
import { align } from '../../../libs/inspect/text/table.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import type { Placement } from '../../../libs/members/nodes/survival.ts';

/** `quorate plan --lose` and `--drain`: what the status of each cluster says of one node or zone. Pure. */

export type Outage = { lose: string } | { drain: string };

export interface Affected {
  key: string;
  /** `Unknown`: it has a pod there, and its status does not say. */
  outcome: Placement['nodes'][number]['loss' | 'drain'] | 'Unknown';
  members: string[];
}

const meanings: Record<Affected['outcome'], string> = {
  Stopped: 'becomes unavailable',
  Unknown: 'its status has no placement',
  Waits: 'its PDB holds the drain until an evicted member is back',
  Failover: 'writes pause until the failover',
  Switchover: 'switches over, and stays available',
  Degraded: 'stays available with fewer members',
};

const worstFirst = Object.keys(meanings);

export function affectedBy(outage: Outage, clusters: readonly KnownCluster[]): Affected[] {
  const place = 'lose' in outage ? outage.lose : outage.drain;
  const affected = clusters.flatMap(({ engine, resource, pods }): Affected[] => {
    const { namespace = 'default', name } = resource.metadata;
    const key = formatKey({ engine, namespace, name });
    const { placement } = (resource['status'] ?? {}) as { placement?: Placement };
    const node = placement?.nodes.find((each) => each.name === place);
    const zone = 'lose' in outage ? placement?.zones.find((each) => each.name === place) : undefined;
    const outcome = 'lose' in outage ? (node ?? zone)?.loss : node?.drain;
    if (placement && outcome) {
      const members = placement.members.filter((each) => (node ? each.node : each.zone) === place);
      return [{ key, outcome, members: members.map((each) => each.name) }];
    }
    const there = pods.filter(({ spec }) => !placement && (spec as { nodeName?: string }).nodeName === place);
    return there.length > 0
      ? [{ key, outcome: 'Unknown', members: there.map(({ metadata }) => metadata.name) }]
      : [];
  });
  return affected.sort(
    (a, b) => worstFirst.indexOf(a.outcome) - worstFirst.indexOf(b.outcome) || (a.key < b.key ? -1 : 1),
  );
}

export function outageLines(affected: readonly Affected[], paint: Paint): string[] {
  if (affected.length === 0) return ['No cluster has a member there.'];
  const rows = align(
    affected.map(({ key, outcome, members }) => [key, outcome, members.join(', '), meanings[outcome]]),
  );
  return rows.map(([key = '', outcome = '', ...rest]) =>
    [key, paint(outcome.startsWith('Stopped') ? 'red' : 'yellow', outcome), ...rest].join('  ').trimEnd(),
  );
}
