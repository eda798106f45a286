import assert from 'node:assert/strict';
import { engineOf } from '../../../libs/engines/index.ts';
import type { Facts } from '../../../libs/members/facts/facts.ts';
import type { RunningCluster } from './running-cluster.ts';

/** During the upgrade, no leader was restarted while another member still ran the old version. */
export function hadLeaderLast({ seen, name, lifecycle }: RunningCluster): void {
  const restarts = seen.watched.decisions(name).flatMap(({ facts, plan, steps }) => {
    const step = steps.find(
      (each) => ['setImage', 'deletePod'].includes(each.step) && each.outcome === 'done',
    );
    const isUpgrade =
      /^(Renewing|Rolling)$/.test(plan?.reason ?? '') && plan?.message.includes('spec.version');
    return isUpgrade && step?.subject ? [{ facts: facts as Facts, member: step.subject }] : [];
  });
  assert.ok(restarts.length > 1);
  for (const { facts, member } of restarts) {
    if (engineOf(lifecycle.engine)?.roles?.(facts)[member] !== lifecycle.leader) continue;
    const older = (facts.pods.ok ? facts.pods.value : []).filter(
      ({ version }) => version !== lifecycle.upgrade.version,
    );
    assert.deepEqual(
      older.map((pod) => pod.name),
      [member],
    );
  }
}
