import { z } from 'zod';
import { refuseSettings } from '../../members/spec/fields.ts';
import type { Cause } from '../../members/status/degraded.ts';
import type { Answer } from '../../reconciler/contract.ts';

/** `spec.topics`: those that Quorate makes, and keeps as they are asked for. Pure. */

const topic = z.object({
  name: z
    .string()
    .regex(
      /^(?!\.{1,2}$|__)[A-Za-z0-9._-]{1,249}$/,
      'letters, digits, ".", "_" and "-", and not "__" at its start',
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
  config: z
    .record(z.string(), z.unknown())
    .superRefine(
      refuseSettings((_, value) =>
        ['string', 'number', 'boolean'].includes(typeof value)
          ? undefined
          : 'must be a text, a number, true or false',
      ),
    )
    .optional()
    .describe('Topic configuration, e.g. {retention.ms: 86400000}.'),
});

export type Topic = z.infer<typeof topic>;

export const topics = z
  .array(topic)
  .describe(
    'Topics to create and reconcile. Removing a topic from the list deletes neither the topic nor its messages.',
  );

/** Refuses what can never be. */
export function checkTopics(
  { topics: asked = [], members }: { topics?: Topic[] | undefined; members: number },
  context: z.RefinementCtx,
): void {
  const names = new Set<string>();
  for (const [index, { name, copies = 1 }] of asked.entries()) {
    const refuse = (field: string, message: string) =>
      context.addIssue({ code: 'custom', path: ['topics', index, field], message });
    if (names.has(name)) refuse('name', `${name} is there twice`);
    names.add(name);
    if (copies > members) refuse('copies', `there are ${members} members for ${copies} copies`);
  }
}

/** What Kafka says of topics that are asked for; those that are missing are not among them. */
export type TopicsFact = Record<string, { partitions: number; config: Record<string, string> }>;

/** What is to be told to Kafka. */
export interface TopicsChange {
  created: Topic[];
  /** With how many partitions they are to be. */
  grown: Record<string, number>;
  /** Only what differs. `null` is the default again. */
  configs: Record<string, Record<string, string | null>>;
}

/** As Kafka tells it: `1` may be `1.0` there, and lists have no spaces. */
function isSame(one = '', other = ''): boolean {
  const [a, b] = [one, other].map((text) => text.replaceAll(/\s/g, '').toLowerCase());
  return a === b || (a !== '' && b !== '' && Number(a) === Number(b));
}

const textsOf = ({ config = {} }: Topic): [string, string][] =>
  Object.entries(config).map(([name, value]) => [name, String(value)]);

/** `undefined`: all are as they are asked for, or cannot become so. */
export function topicsChange(
  asked: Topic[],
  present: TopicsFact,
): (TopicsChange & { why: string }) | undefined {
  const there = asked.flatMap((wanted) => {
    const found = present[wanted.name];
    return found ? [{ wanted, found }] : [];
  });
  const created = asked.filter(({ name }) => !present[name]);
  const grown = there.filter(({ wanted, found }) => wanted.partitions > found.partitions);
  const configs = there.flatMap(({ wanted, found }): [string, Record<string, string>][] => {
    const other = textsOf(wanted).filter(([name, value]) => !isSame(found.config[name], value));
    return other.length === 0 ? [] : [[wanted.name, Object.fromEntries(other)]];
  });
  const why = [
    ...created.map(({ name }) => `topic ${name} is made`),
    ...grown.map(({ wanted: { name, partitions } }) => `topic ${name} gets ${partitions} partitions`),
    ...configs.map(([name]) => `topic ${name} gets other settings`),
  ].join('; ');
  if (why === '') return undefined;
  return {
    why,
    created,
    configs: Object.fromEntries(configs),
    grown: Object.fromEntries(grown.map(({ wanted: { name, partitions } }) => [name, partitions])),
  };
}

/** Of those that there are, what is told to who asks for these. */
export const topicsAmong = (present: TopicsFact, asked: Topic[]): TopicsFact =>
  Object.fromEntries(Object.entries(present).filter(([name]) => asked.some((topic) => topic.name === name)));

/** What there is once this was told. */
export function topicsAfter(present: TopicsFact, { created, grown, configs }: TopicsChange): TopicsFact {
  const before = Object.entries(present).map(([name, { partitions, config }]) => {
    const texts = Object.entries({ ...config, ...configs[name] }).flatMap(([each, value]) =>
      value === null ? [] : [[each, value] as const],
    );
    const found = { partitions: grown[name] ?? partitions, config: Object.fromEntries(texts) };
    return [name, found] as const;
  });
  const made = created.map((each) => {
    const found = { partitions: each.partitions, config: Object.fromEntries(textsOf(each)) };
    return [each.name, found] as const;
  });
  return Object.fromEntries([...before, ...made]);
}

/** Kafka takes no partition away, since its messages would go with it. */
export function topicCauses(asked: Topic[], present: Answer<TopicsFact> | undefined): Cause[] {
  return asked.flatMap(({ name, partitions }): Cause[] => {
    const has = present?.ok ? (present.value[name]?.partitions ?? 0) : 0;
    if (has <= partitions) return [];
    const problem = `it has ${has} partitions, and is to have ${partitions}, but Kafka takes none away`;
    const action = `set its partitions to ${has}; or delete the topic with its messages, and it is made again`;
    return [{ reason: 'TopicTooLarge', object: `topic ${name}`, problem, action, sinceMs: 0 }];
  });
}
