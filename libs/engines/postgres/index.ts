import { resourceTypes } from '../../kube/object.ts';
import { type Credentials, observeWithCredentials } from '../../members/auth/credentials.ts';
import { type AskLog, askLog, observeLog } from '../../members/backup/observe.ts';
import { answer } from '../../members/facts/observe.ts';
import { lookAt } from '../../members/facts/poll.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { type Connect, connectPostgres } from './client/client.ts';
import { example } from './example.ts';
import type { PostgresFacts, PostgresSaid } from './facts.ts';
import { planner } from './planner.ts';
import type { PostgresSpec } from './resource.ts';
import { postgresRules } from './rules.ts';
import { postgresLikeness } from './simulator/simulator.ts';
import { postgresSteps } from './steps/index.ts';

/** How long one server may take to answer, in milliseconds; a frozen one costs a pass this much. */
const answerTimeoutMs = 1500;

/** The engine on servers that are reached this way; in simulated worlds they are a likeness of PostgreSQL. */
export function postgresBy(
  connectTo: Connect,
  askLog: AskLog = async () => null,
): Engine<PostgresSpec, PostgresFacts> {
  /** By address, as the last observation found them. */
  const known = new Map<string, Credentials>();
  const connect: Connect = (ip, options) => {
    const { passwords, tls } = known.get(ip) ?? {};
    return connectTo(ip, { ...options, password: passwords?.members, tls });
  };
  const ask = (ip: string, signal: AbortSignal): Promise<PostgresSaid> =>
    answer(() => connect(ip, { timeoutMs: answerTimeoutMs, signal }).look());
  return {
    ...planner,
    owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
    async observe(context) {
      const log = observeLog(askLog, context);
      return { ...(await observeWithCredentials(postgresRules, known, ask, context)), log: await log };
    },
    look: lookAt<PostgresSaid>({ ask, isWell: ({ ok }) => ok, watchesPrimary: true }),
    steps: postgresSteps(connect, (ip) => known.get(ip)?.passwords),
    simulate: (observed) =>
      aheadOf(observed, () => {
        const likeness = postgresLikeness();
        return { engine: postgresBy(likeness.connect), likeness };
      }),
  };
}

/** PostgreSQL. To learn how it is operated, read runbook.ts and the files of `situations/`. */
export const engine = { ...postgresBy(connectPostgres, askLog), copying, example };
