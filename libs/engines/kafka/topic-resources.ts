import {
  counted,
  type Holder,
  type KubeObject,
  pending,
  problemsIn,
  type Report,
  ready,
  reportFor,
  type Verdict,
} from '../../sdk/internal/plan.ts';
import {
  entryOf,
  replicasDiffer,
  type Topic,
  type TopicsFact,
  topicOfResource,
  topicsChange,
} from './topics.ts';

/** Turns Topic resources into entries of `spec.topics`, and judges them. Only those with work to do enter the facts. Pure. */

/** On a Topic: the config keys that it has set. One that leaves its spec is reset, and keys set by hand stay. */
export const configKeysAnnotation = 'quorate.io/config-keys';

/** Kafka refuses a request that creates more than 10,000 partitions and topics. */
const maxPartitionsPerRequest = 5000;

export interface Asked {
  holder: Holder;
  topic: Topic;
}

const recordedKeys = ({ object }: Holder): string =>
  object.metadata.annotations?.[configKeysAnnotation] ?? '';

/** A string is the problem. */
export function topicOf(holder: Holder, brokers: number): Topic | string {
  const { claim, spec, tenant, problem } = holder;
  const read = topicOfResource.safeParse({ ...spec, name: claim.name });
  if (problem) return problem;
  if (!read.success) return problemsIn(read.error);
  const { partitions, replicationFactor = 1, config = {} } = read.data;
  const max = tenant && (tenant.maxPartitions ?? 100);
  if (max !== undefined && partitions > max) return `spec.partitions: this namespace may have at most ${max}`;
  if (replicationFactor > brokers) return `spec.replicationFactor: exceeds the ${counted(brokers, 'broker')}`;
  const unset = recordedKeys(holder)
    .split(',')
    .filter((key) => key !== '' && !Object.hasOwn(config, key));
  return { ...read.data, ...(unset.length > 0 && { unset }) };
}

const differs = (topic: Topic, present: TopicsFact): boolean => topicsChange([topic], present) !== undefined;

/** The next Topics to change. Those that Kafka has refused come last, so that they cannot hold up the others. */
export function nextBatch(asked: Asked[], present: TopicsFact, size: number): Asked[] {
  const isRefused = ({ holder }: Asked) => Number(holder.claim.shown?.reason === 'ChangeFailed');
  let partitions = 0;
  return asked
    .filter(({ topic }) => differs(topic, present) || replicasDiffer(topic, present))
    .sort((a, b) => isRefused(a) - isRefused(b))
    .slice(0, size)
    .filter(({ topic }, index) => {
      partitions += Math.max(0, topic.partitions - (entryOf(present, topic.name)?.partitions ?? 0));
      return index === 0 || partitions <= maxPartitionsPerRequest;
    });
}

/** The facts have nothing about such a Topic. */
export function isTopicAtRest({ kind, metadata, spec }: KubeObject, due: Topic[]): boolean {
  if (kind !== 'Topic' || metadata.deletionTimestamp !== undefined) return false;
  const { name = metadata.name } = spec as { name?: string };
  return !due.some((topic) => topic.name === name);
}

/** `undefined` while there is nothing new to say: most changes take one reconcile. */
function verdictOf(
  { holder, topic }: Asked,
  present: TopicsFact,
  refusal: string | undefined,
): Verdict | undefined {
  const found = entryOf(present, topic.name);
  if (refusal !== undefined) return { reason: 'ChangeFailed', message: refusal };
  if (!found || differs(topic, present)) return undefined;
  if (found.partitions > topic.partitions)
    return {
      reason: 'TopicTooLarge',
      message: `it has ${counted(found.partitions, 'partition')}, and Kafka cannot remove partitions`,
    };
  // A later reassignment is a rebalancing.
  const isReassigned = found.isMoving && holder.claim.shown?.reason !== ready.reason;
  return replicasDiffer(topic, present) || isReassigned
    ? pending('changing the replication factor, in a maintenance window if the cluster has one')
    : ready;
}

export function reportsOf(asked: Asked[], present: TopicsFact, refusals: Map<string, string>): Report[] {
  return asked.flatMap((each): Report[] => {
    const { holder, topic } = each;
    const { claim } = holder;
    const verdict = verdictOf(each, present, refusals.get(topic.name));
    const keys = Object.keys(topic.config ?? {})
      .sort()
      .join();
    if (verdict && verdict.reason !== 'ChangeFailed' && keys !== recordedKeys(holder))
      return [{ ...claim, verdict, annotations: { [configKeysAnnotation]: keys || null } }];
    return [(verdict && reportFor(claim, verdict)) ?? []].flat();
  });
}
