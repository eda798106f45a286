import { type AccessFact, noAccess } from '../../../members/auth/users.ts';
import type { Disk } from '../../../members/simulator/node.ts';
import type { SetMember } from '../client/client.ts';
import type { MemberFact, SetFact } from '../facts.ts';

/** What a member of simulated MongoDB keeps on its volume. */

export interface Config extends Pick<SetFact, 'term' | 'version'> {
  members: (SetMember & { isNew?: boolean })[];
}

export interface Data {
  /** `null` before it was ever in a replica set. */
  config: Config | null;
  /** The numbers of the writes that it has, in order, and in which term the last one was made. */
  writes: number[];
  writtenIn: number;
  /** The last term that it voted in. */
  votedIn: number;
  features: string;
  password: string | null;
  access: AccessFact;
  /** What it has missed, the others do not have any more. */
  isStale?: boolean;
}

export const dataOf = (disk: Disk): Data | undefined => disk['data'] as Data | undefined;

export const emptyData = (): Data => ({
  config: null,
  writes: [],
  writtenIn: 0,
  votedIn: 0,
  features: '',
  password: null,
  access: structuredClone(noAccess),
});

/** That of a real member that says this. */
export function dataFrom({ set, features, state, password = null, access = noAccess }: MemberFact): Data {
  const members = [...(set?.voters ?? []), ...(set?.others ?? [])].map((each, index) => ({
    id: index,
    host: each,
    votes: set?.voters.includes(each) === true,
  }));
  const { term = 0, version = 0 } = set ?? {};
  return {
    config: state !== 'new' ? { term, version, members } : null,
    writes: [],
    writtenIn: 0,
    votedIn: term,
    features,
    password,
    access,
  };
}
