import { type AskLoader, askLoader, observeLoaders } from '../../members/backup/observe.ts';
import { engineFor } from '../../members/define-engine.ts';
import { answer } from '../../members/facts/observe.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import type { Engine, ObserveContext } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { type Connect, connectKafka } from './client/client.ts';
import { example } from './example.ts';
import type { KafkaFacts } from './facts.ts';
import { planner } from './planner.ts';
import { type KafkaSpec, kafkaSpec } from './resource.ts';
import { kafkaRules } from './rules.ts';
import { kafkaLikeness } from './simulator/simulator.ts';
import { kafkaSteps } from './steps/index.ts';
import { overviewOf } from './topology.ts';

/** How long a broker may take to tell of topics, in milliseconds. */
const answerTimeoutMs = 5000;

/** The topics that the spec asks for and the users, as a broker knows them; and the pods that bring a backup. */
async function observeMore(
  facts: KafkaFacts,
  context: ObserveContext,
  connect: Connect,
  ask: AskLoader | undefined,
): Promise<Pick<KafkaFacts, 'topics' | 'access' | 'loaders'>> {
  const { resource, signal } = context;
  const { topics = [], users } = kafkaSpec.safeParse(resource?.['spec']).data ?? {};
  const loaders = await observeLoaders(ask)(facts, context);
  const { place } = (facts.pods.ok && overviewOf(facts, facts.pods.value)) || {};
  if (!place) return loaders;
  const broker = connect(
    (place.broker ?? place).ip,
    AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]),
  );
  return {
    ...loaders,
    ...(topics.length > 0 && { topics: await answer(() => broker.topics(topics)) }),
    ...(users && { access: await answer(() => broker.users.read()) }),
  };
}

/** The engine on members that are reached this way; in simulated worlds they are a likeness of Kafka. */
export const kafkaBy = (connect: Connect, ask?: AskLoader): Engine<KafkaSpec, KafkaFacts> => ({
  ...engineFor(planner, kafkaRules, {
    ...{ connect, hasPassword: true, steps: kafkaSteps },
    observeMore: (...given) => observeMore(...given, ask),
  }),
  simulate: (observed) =>
    aheadOf(observed, () => {
      const { topics, access } = observed.facts;
      const there = { topics: topics?.ok ? topics.value : {}, ...(access?.ok && { users: access.value }) };
      const likeness = kafkaLikeness(undefined, there);
      return { engine: kafkaBy(likeness.connect), likeness };
    }),
});

/** Kafka. To learn how it is operated, read runbook.ts and the files of `situations/`. */
export const engine = { ...kafkaBy(connectKafka, askLoader), copying, example };
