import type { Engine } from '../../engine/contract.ts';
import { resourceTypes } from '../../kube/object.ts';
import { type AskLog, askLog, observeLog } from '../../members/backup/observe.ts';
import { type Credentials, observeWithCredentials } from '../../members/credentials.ts';
import { lookAt } from '../../members/look.ts';
import { answer } from '../../members/observe.ts';
import { aheadOf } from '../../members/simulate/ahead.ts';
import { type Connect, connectPostgres } from './client.ts';
import { copying } from './copying.ts';
import { example } from './example.ts';
import { postgresLikeness } from './likeness.ts';
import { planner } from './planner.ts';
import type { PostgresSpec } from './resource.ts';
import { postgresRules } from './rules.ts';
import type { PostgresFacts, PostgresSaid } from './said.ts';
import { postgresSteps } from './steps.ts';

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
