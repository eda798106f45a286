import type { Document } from 'mongodb';
import type { Ask } from './backup-lock.ts';

/**
 * A server has no command that closes a client's connection. But a driver always has a `hello` waiting at it, and if that
 * fails, the driver drops its whole pool and reconnects.
 */

export interface Operation {
  opid: number;
  op?: string;
  ns?: string;
  /** The address. A thread of the server has none. */
  client?: string;
  appName?: string;
  clientMetadata?: { driver?: { name?: string } };
  command?: Document;
  microsecs_running?: number;
  planSummary?: string;
}

export async function operationsAt(ask: Ask): Promise<Operation[]> {
  const isKept = { $in: ['$$this.k', ['hello', 'isMaster', 'ismaster']] };
  // A command holds users' documents, and all of them must fit into one reply.
  const command = { $arrayToObject: { $filter: { input: { $objectToArray: '$command' }, cond: isKept } } };
  const fields = [
    'opid',
    'op',
    'ns',
    'client',
    'appName',
    'clientMetadata.driver',
    'microsecs_running',
    'planSummary',
  ];
  const { cursor } = await ask<{ cursor: { firstBatch: Operation[] } }>({
    aggregate: 1,
    pipeline: [
      { $currentOp: { allUsers: true } },
      { $match: { opid: { $exists: true } } },
      { $project: { ...Object.fromEntries(fields.map((each) => [each, 1])), command } },
    ],
    cursor: { batchSize: 1_000_000 },
  });
  return cursor.firstBatch;
}

/** Not of the server itself, of another member, or of Quorate. */
export const isOfClient = ({ client, appName = '', clientMetadata }: Operation): boolean =>
  client !== undefined &&
  !/^quorate(-backup)?$/.test(appName) &&
  !/^(NetworkInterfaceTL|MongoDB Internal Client)/.test(clientMetadata?.driver?.name ?? '');

export const isMonitor = ({ command }: Operation): boolean =>
  ['hello', 'isMaster', 'ismaster'].some((name) => command?.[name] !== undefined);

export async function kill(ask: Ask, operations: Operation[]): Promise<void> {
  for (const { opid } of operations) await ask({ killOp: 1, op: opid });
}
