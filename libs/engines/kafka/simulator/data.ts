import type { Disk, Process } from '../../../members/simulator/node.ts';
import { partsOf } from '../../../members/spec/versions.ts';
import type { Voter } from '../client/client.ts';
import { isMoving, type KafkaSaid, metadataVersion, type Partition } from '../facts.ts';

/** What members of simulated Kafka know, and keep on their volumes. */

/** A controller, and by which of its listeners the others know it. */
export interface KnownVoter extends Voter {
  listeners: string[];
}

/** What the controllers agree on. */
export interface Metadata {
  /** The later, the higher. */
  number: number;
  voters: KnownVoter[];
  /** `before`: who had a copy when it began to move. */
  partitions: (Partition & { before?: number[] })[];
  /** With fewer copies in sync, partitions take no messages. */
  least: number;
  /** The limit for partitions that move. */
  rate?: number | undefined;
  /** The level of the version whose features are used. */
  features: number;
}

/** Kafka refuses it for a partition that no member of before has all messages of. */
export function cancelMoves({ partitions }: Metadata): void {
  for (const partition of partitions.filter(isMoving)) {
    const { before = [] } = partition;
    const inSync = partition.inSync.filter((number) => before.includes(number));
    if (inSync.length > 0) Object.assign(partition, { copies: before, wanted: before, inSync });
  }
}

/** What a member keeps on its volume. */
export interface Data extends Voter {
  metadata?: Metadata;
  /** The numbers of the messages that it has, in order, by their partition. */
  logs: Record<string, number[]>;
}

export interface Server {
  process: Process;
  data: Data;
  /** It has found the leader since it was started. */
  serves: boolean;
}

export const dataOf = (disk: Disk): Data | undefined => disk['data'] as Data | undefined;

/** That of the first patch of a version. Only members of that one begin where the log has none. */
export const firstLevel = 21;

export const levelOf = ({ image }: Process): number =>
  firstLevel + partsOf(image.split(':').at(-1) ?? '').patch;

/** What is on the volume of a member that was observed, as far as it follows from what all members said. */
export function diskFrom(name: string, answers: Record<string, KafkaSaid>): Disk | undefined {
  const said = answers[name];
  const all = Object.values(answers).flatMap((each) => (each.ok ? each.value : []));
  const quorum = all.find((each) => each.quorum)?.quorum;
  const held = all.find((each) => each.ofBrokers)?.ofBrokers?.held;
  if (!said?.ok || !quorum || !held) return undefined;
  const number = Number(name.slice(name.lastIndexOf('-') + 1));
  const known = [...quorum.voters, ...quorum.observers].find((each) => each.number === number);
  // How many partitions there are is known, and not where each of them is.
  const voters = quorum.voters.map((each) => ({ ...each, listeners: quorum.listeners[each.number] ?? [] }));
  const features = held[metadataVersion]?.[0] ?? firstLevel;
  const metadata: Metadata = { number: 0, voters, partitions: [], least: 1, features };
  const data: Data = { number, directory: known?.directory ?? name, metadata, logs: {} };
  return { data, leads: said.value.role === 'leader' };
}
