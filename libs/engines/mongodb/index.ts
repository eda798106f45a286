import { resourceTypes } from '../../kube/object.ts';
import { type Credentials, observeWithCredentials } from '../../members/auth/credentials.ts';
import { answer } from '../../members/facts/observe.ts';
import { lookAt } from '../../members/facts/poll.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { type Connect, connectMongodb } from './client/client.ts';
import { example } from './example.ts';
import type { MongodbFacts, MongodbSaid } from './facts.ts';
import { planner } from './planner.ts';
import type { MongodbSpec } from './resource.ts';
import { mongodbRules } from './rules.ts';
import { mongodbLikeness } from './simulator/simulator.ts';
import { mongodbSteps } from './steps/index.ts';

/** How long one member may take to answer, in milliseconds; a frozen one costs a pass this much. */
const answerTimeoutMs = 1500;

/** The engine on members that are reached this way; in simulated worlds they are a likeness of MongoDB. */
export function mongodbBy(connectTo: Connect): Engine<MongodbSpec, MongodbFacts> {
  /** By address, as the last observation found them. */
  const known = new Map<string, Credentials>();
  const connect: Connect = (ip, options) => {
    const { passwords, tls } = known.get(ip) ?? {};
    return connectTo(ip, { ...options, password: passwords?.members, tls });
  };
  const ask = (ip: string, signal: AbortSignal): Promise<MongodbSaid> => {
    const member = connect(ip, { timeoutMs: answerTimeoutMs, signal });
    return answer(() => member.look()).finally(() => member.close());
  };
  return {
    ...planner,
    owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
    observe: (context) => observeWithCredentials(mongodbRules, known, ask, context),
    look: lookAt<MongodbSaid>({ ask, isWell: ({ ok }) => ok }),
    steps: mongodbSteps(connect, (ip) => known.get(ip)?.passwords),
    simulate: (observed) =>
      aheadOf(observed, () => {
        const likeness = mongodbLikeness();
        return { engine: mongodbBy(likeness.connect), likeness };
      }),
  };
}

/** MongoDB. To learn how it is operated, read runbook.ts and the files of `situations/`. */
export const engine = { ...mongodbBy(connectMongodb), copying, example };
