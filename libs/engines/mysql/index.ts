import { resourceTypes } from '../../kube/object.ts';
import { type Credentials, observeWithCredentials } from '../../members/auth/credentials.ts';
import { type AskLog, askLog, observeLog } from '../../members/backup/observe.ts';
import { answer } from '../../members/facts/observe.ts';
import { lookAt } from '../../members/facts/poll.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import type { Engine, ObserveContext } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { type Connect, connectMysql } from './client/client.ts';
import { serverLines } from './config.ts';
import { example } from './example.ts';
import type { MysqlFacts, MysqlSaid } from './facts.ts';
import { planner } from './planner.ts';
import { type MysqlSpec, mysqlSpec } from './resource.ts';
import { mysqlRules } from './rules.ts';
import { mysqlLikeness } from './simulator/simulator.ts';
import { mysqlSteps } from './steps/index.ts';

/** How long one server may take to answer, in milliseconds; a frozen one costs a pass this much. */
const answerTimeoutMs = 1500;

/** The engine on servers that are reached this way; in simulated worlds they are a likeness of MySQL. */
export function mysqlBy(
  connectTo: Connect,
  askLog: AskLog = async () => null,
): Engine<MysqlSpec, MysqlFacts> {
  /** By address, as the last observation found them. */
  const known = new Map<string, Credentials>();
  const connect: Connect = (ip, options) =>
    connectTo(ip, { ...options, password: known.get(ip)?.passwords?.members });
  const ask = (ip: string, signal: AbortSignal): Promise<MysqlSaid> => {
    const server = connect(ip, { timeoutMs: answerTimeoutMs, signal });
    return answer(() => server.look()).finally(() => server.close());
  };
  const look = lookAt<MysqlSaid>({ ask, isWell: ({ ok }) => ok, watchesPrimary: true });
  return {
    ...planner,
    owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
    async observe(context) {
      const log = observeLog(askLog, context);
      const settings = readSettings(context);
      const facts = await observeWithCredentials(mysqlRules, known, ask, context);
      return { ...facts, log: await log, ...(settings && { settings: await settings }) };
    },
    look: {
      ...look,
      isUnwatched: (facts) => facts.settings !== undefined || look.isUnwatched?.(facts) === true,
    },
    steps: mysqlSteps(connect, (ip) => known.get(ip)?.passwords),
    simulate: (observed) =>
      aheadOf(observed, () => {
        const likeness = mysqlLikeness();
        return { engine: mysqlBy(likeness.connect), likeness };
      }),
  };
}

/** What the ConfigMap has that the spec names, if it names one. */
function readSettings({ key, kube, resource, signal }: ObserveContext) {
  const { name } = mysqlSpec.safeParse(resource?.['spec']).data?.config ?? {};
  if (name === undefined) return undefined;
  return answer(async () => {
    const found = await kube.get(resourceTypes.configMap, key.namespace, name, signal);
    const file = (found?.['data'] as Record<string, string> | undefined)?.['my.cnf'];
    return file === undefined ? null : serverLines(file);
  });
}

/** MySQL. To learn how it is operated, read runbook.ts and the files of `situations/`. */
export const engine = { ...mysqlBy(connectMysql, askLog), copying, example };
