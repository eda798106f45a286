import type { Facts, PodFact } from '../../members/index.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { Behind } from '../../reconciler/lag.ts';
import type { EtcdAlarm, EtcdMember } from './client/messages.ts';
import type { DatabaseFile } from './database.ts';

export type EtcdFacts = Facts<MemberFact>;

/** What a member of etcd answered. */
export interface MemberFact {
  status: Answer<{
    memberId: string;
    clusterId: string;
    leaderId: string;
    version: string;
    isLearner: boolean;
    alarms: EtcdAlarm[];
    /** Told while it knows no leader, as of who is left the one with more is newer: how many changes it knows to be agreed on. */
    changes?: string;
    /** What it knows to be agreed on, and has yet to apply. */
    behind?: Behind;
    /** More than half of its database file is free, and that is a lot. */
    isFragmented?: true;
    /** Told while a database is full. Else it changes with every write, and no cluster would ever be found at rest. */
    database?: DatabaseFile;
  }>;
  /** Whether a linearizable read through this member succeeded: it reaches quorum. */
  quorum: Answer<true>;
  /** It answers nobody without a name. */
  asksForUser?: true;
  /** The members as this one lists them; with `quorum.ok` the list is at least as new as that read. */
  members: Answer<EtcdMember[]>;
}

/**
 * Whether the member found an empty folder and could not begin with it, by etcd's own last words. A seed learns from the
 * others that it has been a member before; a newcomer, that its initial cluster is out of date. One that has begun before finds
 * itself in no cluster (see `firstStart` in start.ts). One that Quorate made earlier looks for the others in vain. The same words from a
 * newcomer only say that it does not reach the others yet: they check its certificate by the DNS, which may not know the
 * pod so soon. Kubernetes starts it again.
 */
export const isDataGone = ({ trouble }: Pick<PodFact, 'trouble'>, isNewcomer = false): boolean =>
  (isNewcomer ? refused : refusedOrAlone).test(trouble ?? '');
const refused = /has already been bootstrapped|error validating peerURLs|couldn't find local name/;
const refusedOrAlone = new RegExp(`${refused.source}|cannot fetch cluster info from peer urls`);
