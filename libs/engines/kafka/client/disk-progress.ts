import { memberNumber, readingOfProgress } from '../../../sdk/engine.ts';
import type { KafkaFacts } from '../facts.ts';
import { overviewOf } from '../topology.ts';

/**
 * The members' answers, with the disks that wait. A broker whose disk hangs goes on sending heartbeats, so Kafka does not fence
 * it and it keeps its partitions. But it stops appending to the metadata log, which grows twice a second.
 */
export function withWaitingDisks(facts: KafkaFacts): KafkaFacts['members'] {
  const pods = facts.pods.ok ? facts.pods.value : [];
  const overview = overviewOf(facts, pods);
  const members = { ...facts.members };
  for (const { name, uid, config } of pods) {
    const number = memberNumber(facts.name, name) ?? 0;
    const report = members[name];
    // With a longer timeout, a dead broker would look the same.
    if (!overview || !report || config?.includes('broker.session.timeout.ms=')) continue;
    const { epoch, voters, observers, brokers } = overview;
    const { stoppedAt } = [...voters, ...observers].find((each) => each.number === number) ?? {};
    const isPending = stoppedAt !== undefined && brokers.includes(number);
    const disk = readingOfProgress(uid, { position: `${epoch} ${stoppedAt}`, isPending });
    if (disk.state === 'Waiting')
      members[name] = Object.assign({}, report, { disk: { ...disk, isSeenByPeers: true } });
  }
  return members;
}
