import type { Voter } from '../client/client.ts';
import {
  type BrokersFact,
  type MemberFact,
  metadataVersion,
  partitionsFact,
  type QuorumFact,
} from '../facts.ts';
import { internalFact } from '../internal-topics.ts';
import { nextMoves } from '../reassignment.ts';
import { levelOf, type Server } from './data.ts';
import { isBroker, isController } from './listeners.ts';

/** The status of a simulated member. */
export function memberStatusOf(server: Server, leads: boolean, up: Server[]): MemberFact {
  const { metadata } = server.data;
  if (!metadata || (!leads && isController(server))) return { role: 'follower' };
  const numbersOf = (some: Server[]) => some.map(({ data }) => data.number).sort((a, b) => a - b);
  const brokers = numbersOf(up.filter(isBroker));
  const known = levelOf(server.process);
  const ofBrokers: BrokersFact = {
    brokers,
    rate: metadata.rate ?? null,
    leastInSync: null,
    partitions: partitionsFact(metadata.partitions, brokers, () => metadata.least),
    ...internalFact(metadata.partitions, () => metadata.least),
    uneven: nextMoves(metadata.partitions, brokers).length,
    held: metadata.features < known ? { [metadataVersion]: [metadata.features, known] } : {},
  };
  if (!leads) return { role: 'broker', ofBrokers };
  const controller = ({ number, directory }: Voter) => ({
    number,
    directory,
    isCurrent: numbersOf(up).includes(number),
  });
  const isVoter = ({ data }: Server) => metadata.voters.some(({ number }) => number === data.number);
  const quorum: QuorumFact = {
    epoch: 1,
    voters: metadata.voters.map(controller),
    observers: up.flatMap((each) => (isVoter(each) ? [] : controller(each.data))),
    listeners: Object.fromEntries(metadata.voters.map(({ number, listeners }) => [number, listeners])),
  };
  return { role: 'leader', quorum, ...(isBroker(server) && { ofBrokers }) };
}
