import {
  type Answer,
  capacityOf,
  deletePod,
  isFilling,
  type Situation,
  volumeUseOf,
  type World,
} from '../../sdk/plan.ts';
import type { NatsSpec } from './resource.ts';
import type { NatsMemberStatus } from './rules.ts';

/**
 * A server derives `max_file_store` from its volume at startup. So it restarts after an automatic expansion, before
 * it refuses messages. All members are current at this point of the runbook.
 */
export const storeLimitOutgrown: Situation<World<NatsSpec, Answer<NatsMemberStatus>>> = {
  reason: 'StoreLimitRaised',
  decide({ pods, claims, facts }) {
    const pod = pods.find(({ name }) => {
      const [claim, report] = [claims.find((each) => each.name === name), facts.members[name]];
      if (claim?.grownAtMs === undefined || claim.growing || claim.deleting || !report?.ok) return false;
      const use = volumeUseOf(facts, claim);
      const isOutgrown = use !== undefined && 1.1 * use.capacityBytes < capacityOf(claim);
      return report.value.startedAtMs < claim.grownAtMs && isOutgrown && isFilling(use);
    });
    if (!pod) return undefined;
    const why = `${pod.name}: restarting, so that max_file_store follows its expanded volume`;
    return { message: why, steps: [{ ...deletePod(pod, why), disruptive: true }], requeueAfterMs: 500 };
  },
};
