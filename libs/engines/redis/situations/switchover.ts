import type { Decided } from '../../../members/index.ts';
import { handOver } from '../steps/plan.ts';
import type { Node, ReachableNode, World } from '../topology.ts';

/** The TTL of CoreDNS, unless it was configured otherwise. */
const dnsCacheMs = 30_000;

/**
 * Plans every switchover in a Redis Cluster. With TLS, clients are redirected by hostname, and a DNS cache may still have
 * the IP of the candidate's former pod. They could not write until it expires. A primary that is terminating cannot wait.
 */
export function switchoverTo(world: World, primary: Node, candidate: ReachableNode, why: string): Decided {
  const { tls, createdAtMs = 0, ipSinceMs = createdAtMs } = candidate.pod;
  const about = [primary.name];
  if (tls?.clients && !primary.pod?.deleting && world.nowMs < ipSinceMs + dnsCacheMs) {
    const message = `${why}; waiting until DNS caches have the new IP of ${candidate.name}`;
    return { message, about, requeueAfterMs: 1000 };
  }
  return { message: why, about, steps: [handOver(candidate, why)], requeueAfterMs: 300 };
}
