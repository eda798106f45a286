import { z } from 'zod';

/**
 * The files of a backup of Kafka: the messages of each topic, which topics there are, and how far each consumer group was.
 * Messages have no offsets there.
 */

export const topicsFile = 'topics.json';
export const groupsFile = 'groups.json';

export const keptTopics = z.array(
  z.object({
    name: z.string(),
    partitions: z.number().int(),
    copies: z.number().int(),
    /** Has its messages. The name of a topic may be too long for that of a file. */
    file: z.string(),
    /** What was set for this topic alone. */
    config: z.record(z.string(), z.string()),
  }),
);

export type KeptTopic = z.infer<typeof keptTopics>[number];

export const keptPositions = z.array(
  z.object({
    group: z.string(),
    topic: z.string(),
    partition: z.number().int(),
    /** So many of the kept messages it has read. */
    read: z.number().int(),
    metadata: z.string().nullable(),
  }),
);

export type KeptPosition = z.infer<typeof keptPositions>[number];

/** Some messages of one partition, as a producer sends them: a record batch of Kafka's protocol. */
export interface Frame {
  partition: number;
  count: number;
  batch: Buffer;
}

const headBytes = 12;

export function formatFrame({ partition, count, batch }: Frame): Buffer {
  const head = Buffer.alloc(headBytes);
  for (const [place, number] of [partition, count, batch.length].entries())
    head.writeUInt32BE(number, place * 4);
  return Buffer.concat([head, batch]);
}

export async function* framesIn(content: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  let rest: Buffer = Buffer.alloc(0);
  for await (const block of content) {
    rest = Buffer.concat([rest, block]);
    while (rest.length >= headBytes && rest.length >= headBytes + rest.readUInt32BE(8)) {
      const end = headBytes + rest.readUInt32BE(8);
      yield {
        partition: rest.readUInt32BE(0),
        count: rest.readUInt32BE(4),
        batch: rest.subarray(headBytes, end),
      };
      rest = rest.subarray(end);
    }
  }
  if (rest.length > 0) throw new Error('a file of messages ends in the middle of one');
}
