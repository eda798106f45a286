import {
  answer,
  defineEngine,
  memberClient,
  type ObserveContext,
  observeLoaders,
  type PollLoader,
  pollLoader,
  script,
} from '../../sdk/internal/engine.ts';
import { backupDriver } from './backup/index.ts';
import { type Connect, connectKafka } from './client/client.ts';
import { withWaitingDisks } from './client/disk-progress.ts';
import { propertiesIn } from './config.ts';
import { example } from './example.ts';
import type { KafkaFacts } from './facts.ts';
import { consumerLag } from './lag/sampling.ts';
import { observeTopics } from './observe-topics.ts';
import { planner } from './planner.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaRules } from './rules.ts';
import { kafkaSimulator } from './simulator/simulator.ts';
import { kafkaSteps } from './steps/index.ts';
import { isTopicAtRest } from './topic-resources.ts';
import { overviewOf } from './topology.ts';

const answerTimeoutMs = 5000;

/** Observes the topics, the users, and the restore pods. */
async function observeMore(
  facts: KafkaFacts,
  context: ObserveContext,
  connect: Connect,
  ask: PollLoader | undefined,
): Promise<Partial<KafkaFacts>> {
  const { resource, signal } = context;
  const { users } = kafkaSpec.safeParse(resource?.['spec']).data ?? {};
  const loaders = await observeLoaders(ask)(facts, context);
  const { place } = (facts.pods.ok && overviewOf(facts, facts.pods.value)) || {};
  const open =
    place &&
    (() =>
      connect((place.broker ?? place).ip, AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)])));
  return {
    ...loaders,
    ...(await observeTopics(facts, context, open)),
    ...(users && open && { access: await answer(() => open().users.read()) }),
  };
}

export const engine = defineEngine({
  planner,
  rules: kafkaRules,
  client: memberClient(connectKafka),
  credentials: 'password',
  checksDrift: true,
  settingsFormat: { settingsIn: propertiesIn },
  async observe(context, { observeMembers, connect, isSimulated }): Promise<KafkaFacts> {
    const facts = await observeMembers();
    return {
      ...facts,
      members: await withWaitingDisks(facts, (ip) => connect(ip, context.signal)),
      ...(!context.isRecheck &&
        (await observeMore(facts, context, connect, isSimulated ? undefined : pollLoader))),
    };
  },
  steps: kafkaSteps,
  simulator: ({ facts: { topics, topicsDue = [], access } }) => ({
    leavesOut: (object) => isTopicAtRest(object, topicsDue),
    ...kafkaSimulator(undefined, {
      topics: topics?.ok ? topics.value : {},
      ...(access?.ok && { users: access.value }),
    }),
  }),
  copying: backupDriver,
  sampling: consumerLag,
  example,
  shell: { script: script('libs/engines/kafka/pod/shell.sh') },
});
