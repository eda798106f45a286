import type * as Kafka from '@platformatic/kafka';
import { isMoving, type Partition } from '../facts.ts';
import type { Topic, TopicFact, TopicsChange, TopicsFact } from '../topics.ts';
import { isRefusal, refusalsIn } from './refusals.ts';
import { timeoutMs } from './requests.ts';

/** Topic and config requests. */

/** Kafka protocol constants. */
export const topicResource = 2 as const;
export const set = 0 as const;
export const unset = 1 as const;

/** Keyed by `<topic name or broker ID> <config key>`. */
export async function settingsOf(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  of: Kafka.describeConfigsV4.DescribeConfigsRequestResource[],
): Promise<Map<string, string | null | undefined>> {
  const { results } = await kafka.describeConfigsV4.api.async(connection, of, false, false);
  return new Map(
    results.flatMap(({ resourceName, configs }) =>
      configs.map(({ name, value }) => [`${resourceName} ${name}`, value] as const),
    ),
  );
}

/** DescribeConfigs names it as the source of a value that is set on the topic. */
const topicSource = 1;

export async function readTopics(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  asked: Topic[],
  partitions: Partition[],
): Promise<TopicsFact> {
  const all = Map.groupBy(partitions, ({ topic }) => topic);
  const there = asked.filter(({ name }) => all.has(name));
  const resources = there
    .map(({ name, config = {}, unset: gone = [] }) => ({
      resourceType: topicResource,
      resourceName: name,
      configurationKeys: [...Object.keys(config), ...gone],
    }))
    .filter(({ configurationKeys }) => configurationKeys.length > 0);
  const { results } = await kafka.describeConfigsV4.api.async(connection, resources, false, false);
  const settings = new Map(results.map(({ resourceName, configs }) => [resourceName, configs]));
  return Object.fromEntries(
    there.map(({ name, config = {}, replicationFactor }): [string, TopicFact] => {
      const some = all.get(name) ?? [];
      const texts = (settings.get(name) ?? [])
        .filter((each) => Object.hasOwn(config, each.name) || each.configSource === topicSource)
        .map((each) => [each.name, each.value ?? '']);
      const ofReplicas = replicationFactor !== undefined && {
        factors: [...new Set(some.map(({ wanted }) => wanted.length))].sort(),
        ...(some.some(isMoving) && { isMoving: true as const }),
      };
      return [name, { partitions: some.length, config: Object.fromEntries(texts), ...ofReplicas }];
    }),
  );
}

/** Like Kafka, it continues with the rest if one topic is rejected. Returns the errors. */
async function request(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  { created, grown, configs }: TopicsChange,
  isDryRun: boolean,
): Promise<unknown[]> {
  const { createTopicsV7, createPartitionsV3, incrementalAlterConfigsV1 } = kafka;
  const made = created.map(({ name, partitions, copies = -1, replicationFactor = copies, config = {} }) => ({
    // -1 selects the broker's default replication factor.
    name,
    numPartitions: partitions,
    replicationFactor,
    assignments: [],
    configs: Object.entries(config).map(([each, value]) => ({ name: each, value: String(value) })),
  }));
  const failures: unknown[] = [];
  const later = (error: unknown) => void failures.push(error);
  if (made.length > 0) await createTopicsV7.api.async(connection, made, timeoutMs, isDryRun).catch(later);
  const larger = Object.entries(grown).map(([name, count]) => ({ name, count, assignments: null }));
  if (larger.length > 0)
    await createPartitionsV3.api.async(connection, larger, timeoutMs, isDryRun).catch(later);
  const changed = Object.entries(configs).map(([resourceName, texts]) => ({
    resourceType: topicResource,
    resourceName,
    configs: Object.entries(texts).map(([name, value]) =>
      value === null ? { name, configOperation: unset } : { name, value, configOperation: set },
    ),
  }));
  if (changed.length > 0)
    await incrementalAlterConfigsV1.api.async(connection, changed, isDryRun).catch(later);
  return failures;
}

/** Safe to retry. */
export async function changeTopics(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  change: TopicsChange,
): Promise<void> {
  // A broker learns of a new topic a little later than the controller.
  const isNews = (error: unknown) =>
    refusalsIn(error).length === 0 || refusalsIn(error).some(({ apiId }) => apiId !== 'TOPIC_ALREADY_EXISTS');
  const failure = (await request(connection, kafka, change, false)).find(isNews);
  if (failure) throw failure;
}

/** The entry of one topic in any of the three responses. */
interface Result {
  name?: string;
  resourceName?: string;
  errorCode: number;
  errorMessage: string | null;
}

const alreadyExists = 36;

/** Kafka's objections to a change, by topic. Nothing is changed. */
export async function checkTopics(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  change: TopicsChange,
): Promise<Map<string, string>> {
  const results = (await request(connection, kafka, change, true)).flatMap((error) => {
    const { response } = error as {
      response?: Partial<Record<'topics' | 'results' | 'responses', Result[]>>;
    };
    if (!response) throw error;
    return response.topics ?? response.results ?? response.responses ?? [];
  });
  return new Map(
    results
      .filter(({ errorCode }) => errorCode !== 0 && errorCode !== alreadyExists)
      .map((each) => [
        each.name ?? each.resourceName ?? '',
        (each.errorMessage ?? `error ${each.errorCode}`).slice(0, 500),
      ]),
  );
}

export async function deleteTopic(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  name: string,
): Promise<void> {
  await kafka.deleteTopicsV6.api.async(connection, [{ name }], timeoutMs).catch((error: unknown) => {
    if (!isRefusal(error, 'UNKNOWN_TOPIC_OR_PARTITION')) throw error;
  });
}
