import { createInterface } from 'node:readline';
import type { Mounted, Workplace } from './workplace.ts';

/** Kafka's own command-line tools, configured by a binding Secret. */

export const kafkaVersion = '4.2.0';

export const tools = [`org.apache.kafka:kafka-tools:${kafkaVersion}`];

export const toolOf = (place: Workplace, binding: Mounted, tool: string, ...args: string[]): string[] =>
  place.java(
    `org.apache.kafka.tools.${tool}`,
    ...[
      '--bootstrap-server',
      binding.entry('bootstrap-servers'),
      '--command-config',
      binding.file('client.properties'),
    ],
    ...args,
  );

/** Returns a function that waits until the topic has a record, and lists all. `records` finds them in a message. */
export function consume(place: Workplace, binding: Mounted, records: RegExp, ...args: string[]) {
  const consumer = place.serve(
    toolOf(place, binding, 'consumer.ConsoleConsumer', '--from-beginning', ...args),
  );
  const seen: string[] = [];
  if (consumer.stdout)
    createInterface(consumer.stdout).on('line', (line) => seen.push(...(records.exec(line)?.slice(1) ?? [])));
  return (record: string): Promise<string[]> =>
    place.until(`${record} arrives`, consumer, () => seen.includes(record) && seen);
}
