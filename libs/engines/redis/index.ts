import { resourceTypes } from '../../kube/object.ts';
import { type Credentials, observeWithCredentials } from '../../members/auth/credentials.ts';
import { answer } from '../../members/facts/observe.ts';
import { lookAt } from '../../members/facts/poll.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { ownUser } from './account.ts';
import { copying } from './backup/index.ts';
import { type Connect, connectRedis } from './client/client.ts';
import { example } from './example.ts';
import type { RedisFacts, RedisSaid } from './facts.ts';
import { planner } from './planner.ts';
import { clientPort } from './ports.ts';
import { groupLikeness } from './primary/simulator.ts';
import type { RedisSpec } from './resource.ts';
import { redisRules } from './rules.ts';
import { redisLikeness } from './simulator/simulator.ts';
import { hasOnePrimary } from './situations/kind.ts';
import { redisSteps } from './steps/index.ts';

/** How long one node may take to answer, in milliseconds; a frozen one costs a pass this much. */
const answerTimeoutMs = 1500;

/** The engine on nodes that are reached this way; in simulated worlds they are a likeness of Redis. */
export function redisBy(connectTo: Connect, now: () => number): Engine<RedisSpec, RedisFacts> {
  /** By address, as the last observation found them. */
  const known = new Map<string, Credentials>();
  const connect: Connect = (ip, options) =>
    connectTo(ip, { ...options, password: known.get(ip)?.passwords?.password, tls: known.get(ip)?.tls });
  const lookAs = (ip: string, signal: AbortSignal, as?: { username: string }): Promise<RedisSaid> => {
    const node = connect(ip, { timeoutMs: answerTimeoutMs, signal, ...as });
    return answer(() => node.look()).finally(() => node.close());
  };
  const ask = async (ip: string, signal: AbortSignal): Promise<RedisSaid> => {
    const said = await lookAs(ip, signal);
    if (said.ok || said.code !== 'REDIS_LOGIN_REFUSED') return said;
    const again = await lookAs(ip, signal, { username: ownUser });
    return again.ok ? { ok: true, value: { ...again.value, refusesDefault: true } } : said;
  };
  return {
    ...planner,
    owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
    observe: (context) => observeWithCredentials(redisRules, known, ask, context),
    look: lookAt<RedisSaid>({
      port: clientPort,
      ask: (address, signal) => ask(address.replace(/:\d+$/, '').replace(/^\[|\]$/g, ''), signal),
      isWell: ({ ok }) => ok,
      watchesPrimary: true,
    }),
    steps: redisSteps(connect, now, (ip) => known.get(ip)?.passwords),
    simulate: (observed) =>
      aheadOf(observed, (simulatedNow) => {
        const likeness = hasOnePrimary(observed.spec, observed.facts) ? groupLikeness() : redisLikeness();
        return { engine: redisBy(likeness.connect, simulatedNow), likeness };
      }),
  };
}

/**
 * Redis. To learn how a Redis Cluster is operated, read runbook.ts and the files of `situations/`; for one primary with its
 * replicas, read primary/runbook.ts.
 */
export const engine = { ...redisBy(connectRedis, () => performance.now()), copying, example };
