import { z } from 'zod';

/**
 * The Kafka backup format: the messages of each topic, the topic list, and consumer group positions. Message offsets
 * are not stored.
 */

export const topicsFile = 'topics.json';
export const groupsFile = 'groups.json';

export const savedTopics = z.array(
  z.object({
    name: z.string(),
    partitions: z.number().int(),
    copies: z.number().int(),
    /** The file with its messages. A topic name can be too long for a file name. */
    file: z.string(),
    /** Topic-level overrides only. */
    config: z.record(z.string(), z.string()),
  }),
);

export type SavedTopic = z.infer<typeof savedTopics>[number];

export const savedPositions = z.array(
  z.object({
    group: z.string(),
    topic: z.string(),
    partition: z.number().int(),
    /** How many of the backed-up messages the group has consumed. */
    read: z.number().int(),
    metadata: z.string().nullable(),
  }),
);

export type SavedPosition = z.infer<typeof savedPositions>[number];

/** One record batch of a partition, in the format that a producer sends. */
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
  if (rest.length > 0) throw new Error('a message file is truncated');
}
