import { z } from 'zod';
import { type Answer, type Cause, counted, refuseSettings } from '../../sdk/internal/plan.ts';

/** Validates and reconciles `spec.topics`. */

const topic = z.object({
  name: z
    .string()
    .regex(
      /^(?!\.{1,2}$|__)[A-Za-z0-9._-]{1,249}$/,
      'may contain only letters, digits, ".", "_" and "-", and must not start with "__"',
    )
    .describe('Topic name.'),
  partitions: z
    .number()
    .int()
    .min(1)
    .max(10_000)
    .default(1)
    .describe('Number of partitions. It can be increased, but not decreased.'),
  copies: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe(
      'Replication factor at topic creation. Defaults to 3, or to the number of members if that is lower.',
    ),
  replicationFactor: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe(
      'Replication factor. A change reassigns the partitions. If unset, an existing topic keeps its own.',
    ),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(
      refuseSettings((_, value) =>
        ['string', 'number', 'boolean'].includes(typeof value)
          ? undefined
          : 'must be a string, a number or a boolean',
      ),
    )
    .optional()
    .describe('Topic configuration, e.g. {retention.ms: 86400000}.'),
});

export const topicOfResource = topic.omit({ copies: true });

export type Topic = z.infer<typeof topic> & {
  /** Config keys to reset to their defaults. */
  unset?: string[];
};

export const topics = z
  .array(topic)
  .describe(
    'Topics to create and reconcile. Removing a topic from the list deletes neither the topic nor its messages.',
  );

export function checkTopics(
  { topics: asked = [], members }: { topics?: Topic[] | undefined; members: number },
  context: z.RefinementCtx,
): void {
  const names = new Set<string>();
  for (const [index, { name, copies, replicationFactor }] of asked.entries()) {
    const refuse = (field: string, message: string) =>
      context.addIssue({ code: 'custom', path: ['topics', index, field], message });
    if (names.has(name)) refuse('name', `${name} is listed twice`);
    names.add(name);
    for (const [field, factor = 1] of Object.entries({ copies, replicationFactor }))
      if (factor > members)
        refuse(field, `replication factor ${factor} exceeds the ${counted(members, 'member')}`);
  }
}

/** The actual state of the spec's topics. Missing topics are omitted. */
export type TopicsFact = Record<string, TopicFact>;

export interface TopicFact {
  partitions: number;
  /** The values of the keys that it asks for, and of those to reset that are still set. */
  config: Record<string, string>;
  /** With `replicationFactor`: the distinct factors of its partitions, counting reassignments as complete. */
  factors?: number[];
  isMoving?: true;
}

export interface TopicsChange {
  created: Topic[];
  /** The new partition counts. */
  grown: Record<string, number>;
  /** Changed keys only. `null` resets a key to its default. */
  configs: Record<string, Record<string, string | null>>;
}

/** Kafka normalizes values: `1` and `1d` may become `1.0`, and lists lose their spaces and duplicates. */
function isSame(one = '', other = ''): boolean {
  const [a, b] = [one, other].map((text) =>
    [...new Set(text.replaceAll(/\s/g, '').toLowerCase().split(','))].join().replace(/(?<=[\d.])[df]$/, ''),
  );
  return a === b || (a !== '' && b !== '' && Number(a) === Number(b));
}

/** A topic may be called `constructor`. */
export const entryOf = <Value>(byTopic: Record<string, Value>, name: string): Value | undefined =>
  Object.hasOwn(byTopic, name) ? byTopic[name] : undefined;

const textsOf = ({ config = {} }: Topic): [string, string][] =>
  Object.entries(config).map(([name, value]) => [name, String(value)]);

/** Kafka refuses a topic that has the key of an existing one, but not two such topics in one request. */
export const topicKey = (name: string): string => name.replaceAll('.', '_');

/** For each name that has the key of an earlier one, that one. */
export function collisionsAmong(names: string[]): Map<string, string> {
  const groups = [...Map.groupBy(new Set(names), topicKey).values()];
  return new Map(groups.flatMap(([first = '', ...later]) => later.map((name) => [name, first] as const)));
}

/** A topic that exists comes first. */
function collisionsIn(asked: Topic[], present: TopicsFact): Map<string, string> {
  const names = asked.map(({ name }) => name);
  return collisionsAmong([...names.filter((name) => entryOf(present, name)), ...names]);
}

/** Returns `undefined` if no change is needed or possible. */
export function topicsChange(
  asked: Topic[],
  present: TopicsFact,
): (TopicsChange & { why: string }) | undefined {
  const there = asked.flatMap((wanted) => {
    const found = entryOf(present, wanted.name);
    return found ? [{ wanted, found }] : [];
  });
  const collisions = collisionsIn(asked, present);
  const created = asked.filter(({ name }) => !entryOf(present, name) && !collisions.has(name));
  const grown = there.filter(({ wanted, found }) => wanted.partitions > found.partitions);
  const configs = there.flatMap(({ wanted, found }): [string, Record<string, string | null>][] => {
    const other = [
      ...textsOf(wanted).filter(([name, value]) => !isSame(entryOf(found.config, name), value)),
      ...(wanted.unset ?? []).filter((name) => Object.hasOwn(found.config, name)).map((name) => [name, null]),
    ];
    return other.length === 0 ? [] : [[wanted.name, Object.fromEntries(other)]];
  });
  const why = [
    ...created.map(({ name }) => `creating topic ${name}`),
    ...grown.map(({ wanted: { name, partitions } }) => `expanding topic ${name} to ${partitions} partitions`),
    ...configs.map(([name]) => `updating the config of topic ${name}`),
  ].join('; ');
  if (why === '') return undefined;
  return {
    why,
    created,
    configs: Object.fromEntries(configs),
    grown: Object.fromEntries(grown.map(({ wanted: { name, partitions } }) => [name, partitions])),
  };
}

export const replicasDiffer = ({ name, replicationFactor }: Topic, present: TopicsFact): boolean =>
  replicationFactor !== undefined &&
  entryOf(present, name)?.factors?.some((each) => each !== replicationFactor) === true;

export const topicsAmong = (present: TopicsFact, asked: Topic[]): TopicsFact =>
  Object.fromEntries(
    asked.flatMap(({ name }) => (Object.hasOwn(present, name) ? [[name, present[name] as TopicFact]] : [])),
  );

export function topicsAfter(present: TopicsFact, { created, grown, configs }: TopicsChange): TopicsFact {
  const before = Object.entries(present).map(([name, { partitions, config, ...rest }]) => {
    const texts = Object.entries({ ...config, ...configs[name] }).flatMap(([each, value]) =>
      value === null ? [] : [[each, value] as const],
    );
    const found = {
      ...rest,
      partitions: entryOf(grown, name) ?? partitions,
      config: Object.fromEntries(texts),
    };
    return [name, found] as const;
  });
  const made = created.map((each) => {
    const found = { partitions: each.partitions, config: Object.fromEntries(textsOf(each)) };
    return [each.name, found] as const;
  });
  return Object.fromEntries([...before, ...made]);
}

/** A collision is no invalid spec, because a running cluster may have one. Kafka never removes partitions. */
export function topicCauses(asked: Topic[], present: Answer<TopicsFact> | undefined): Cause[] {
  const collisions = collisionsIn(asked, present?.ok ? present.value : {});
  return asked.flatMap(({ name, partitions }): Cause[] => {
    if (collisions.has(name)) {
      const problem = `it collides with ${collisions.get(name)}, because Kafka does not tell "." from "_"`;
      return [
        {
          reason: 'NameConflict',
          object: `topic ${name}`,
          problem,
          action: 'rename it in spec.topics',
          sinceMs: 0,
        },
      ];
    }
    const has = present?.ok ? (present.value[name]?.partitions ?? 0) : 0;
    if (has <= partitions) return [];
    const problem = `it has ${counted(has, 'partition')} and the spec has ${partitions}, but Kafka cannot remove partitions`;
    const action = `set its partitions to ${has}; or delete the topic with its messages, and Quorate recreates it`;
    return [{ reason: 'TopicTooLarge', object: `topic ${name}`, problem, action, sinceMs: 0 }];
  });
}
