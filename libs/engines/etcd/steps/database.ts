import { messageOf } from '../../../errors/catalogue.ts';
import type { StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import type { Connect } from '../client/client.ts';
import { isEtcdError } from '../client/errors.ts';
import type { Voter } from './evidence.ts';
import { firstQuorate, noQuorum, quorateOf } from './membership.ts';

/** Steps on the database files of members. */

export interface Defragment {
  id: string;
  /** Where it listens. */
  endpoint: string;
  /** The other voters: all of them must reach quorum. */
  others: Voter['others'];
}

export interface Disarm {
  /** The ids of the members whose databases were full. */
  members: string[];
  endpoints: string[];
}

export interface Recount {
  /** The id of a member whose alarm stands. */
  id: string;
  endpoints: string[];
}

/** A pass does not wait for longer; the member goes on, and answers again when it is done. */
const timeoutMs = 5000;

const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`;

export const defragment =
  (connect: Connect): StepAction =>
  async ({ id, endpoint, others }: Defragment, { signal }): Promise<StepOutcome> => {
    const endpoints = others.flatMap((other) => other.endpoint ?? []);
    const able = await quorateOf(connect, endpoints, signal);
    if (able.length < others.length) {
      const detail = `only ${able.length} of the other ${others.length} voting members reach quorum`;
      return { outcome: 'moved', detail };
    }
    const client = connect(endpoint, { timeoutMs, signal });
    try {
      const { memberId, leaderId, dbSizeBytes } = await client.status();
      if (memberId !== id) return { outcome: 'moved', detail: 'another member answers there by now' };
      if (leaderId === id && others.length > 0) return { outcome: 'moved', detail: 'it leads by now' };
      const unfinished = await client.defragment().then(
        () => undefined,
        (error) => {
          if (isEtcdError(error, 'ETCD_TIMEOUT')) return 'it goes on with that';
          // Its volume has no room for another file, for one. That does not pass.
          if (isEtcdError(error, 'ETCD_REFUSED')) return `it stays as it is: ${messageOf(error)}`;
          throw error;
        },
      );
      if (unfinished) return { outcome: 'done', detail: `of ${megabytes(dbSizeBytes)}; ${unfinished}` };
      const after = await client.status();
      return {
        outcome: 'done',
        detail: `${megabytes(dbSizeBytes)} became ${megabytes(after.dbSizeBytes)}`,
      };
    } finally {
      client.close();
    }
  };

/** Where there is no room after all, the next write raises the alarm again. */
export const disarm =
  (connect: Connect): StepAction =>
  async ({ members, endpoints }: Disarm, { signal }): Promise<StepOutcome> => {
    const outcome = await firstQuorate(connect, endpoints, signal, async (client): Promise<StepOutcome> => {
      for (const id of members) await client.setNoSpace(id, false);
      return { outcome: 'done' };
    });
    return outcome ?? noQuorum;
  };

/** Takes an alarm back and raises it again: two writes that a full etcd takes, and that leave all as it was. */
export const recount =
  (connect: Connect): StepAction =>
  async ({ id, endpoints }: Recount, { signal }): Promise<StepOutcome> => {
    const outcome = await firstQuorate(connect, endpoints, signal, async (client): Promise<StepOutcome> => {
      const { alarms } = await client.status();
      if (!alarms.some(({ kind, memberId }) => kind === 'NOSPACE' && memberId === id))
        return { outcome: 'moved', detail: 'the alarm is gone' };
      await client.setNoSpace(id, false);
      await client.setNoSpace(id, true);
      return { outcome: 'done' };
    });
    return outcome ?? noQuorum;
  };
