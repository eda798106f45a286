import type { StepAction } from '../../../reconciler/contract.ts';
import type { Connect } from '../client/client.ts';
import { nameFromPeerUrls } from '../names.ts';
import { firstQuorate, idsOf, quorateOf } from './membership.ts';

/** Preconditions that are rechecked in etcd right before a Kubernetes step that could stop a member. */

/** What the other members must prove before a voter is restarted. */
export interface Voter {
  id: string;
  /** The other voters, and where they listen. */
  others: { id: string; endpoint: string | null }[];
  /** How many of them must reach quorum. */
  needed: number;
}

/** Members that reach quorum must confirm that they list no member of this name. */
export interface Unlisted {
  unlisted: { name: string; endpoints: string[] };
}

type Evidence = { voter?: Voter } & Partial<Unlisted>;

/** Runs the step only if its evidence still holds. */
export const withEvidence =
  <Args>(connect: Connect, action: StepAction<Args>): StepAction<Args & Evidence> =>
  async (args, context) => {
    const { voter, unlisted } = args;
    const obstacle =
      (voter && (await whyNotRestarted(connect, voter, context.signal))) ??
      (unlisted && (await whyNotUnlisted(connect, unlisted, context.signal)));
    return obstacle === undefined ? action(args, context) : { outcome: 'moved', detail: obstacle };
  };

/** Why the voter cannot be restarted now, according to the other members. */
async function whyNotRestarted(
  connect: Connect,
  { id, others, needed }: Voter,
  signal: AbortSignal,
): Promise<string | undefined> {
  const endpoints = others.flatMap((other) => other.endpoint ?? []);
  const able = await quorateOf(connect, endpoints, signal);
  if (able.length < needed) {
    return `only ${able.length} of the other ${others.length} voting members reach quorum, and ${needed} must`;
  }
  const seen = await firstQuorate(connect, able, signal, async (client) => {
    const voters = (await client.members()).filter((member) => !member.isLearner);
    return { voters, leaderId: (await client.status()).leaderId };
  });
  if (seen === undefined) return 'quorum was lost';
  if (idsOf(seen.voters) !== idsOf([{ id }, ...others])) return 'the voting members have changed';
  return seen.leaderId === id ? 'the member is now the leader' : undefined;
}

async function whyNotUnlisted(
  connect: Connect,
  { name, endpoints }: Unlisted['unlisted'],
  signal: AbortSignal,
): Promise<string | undefined> {
  const members = await firstQuorate(connect, endpoints, signal, (client) => client.members());
  if (members === undefined) return 'no member can confirm the member list';
  const isListed = members.some((member) => nameFromPeerUrls(member.peerUrls) === name);
  return isListed ? `etcd lists ${name} as a member` : undefined;
}
