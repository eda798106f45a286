import { createHash } from 'node:crypto';
import type { Document } from 'mongodb';
import { type AskIn, aggregate, app, forgetCachedUsers } from './accounts.ts';
import { driver } from './driver.ts';

/**
 * MongoDB checks a user's roles when a command begins, also for each batch of a cursor. So only a running operation and an open
 * transaction outlast a revocation.
 */

/** `withdrawnAt` is taken before the write that removes the role, which a secondary applies later still. */
const marginMs = 5000;

/** A user's document has at most 16 MiB, and its team chooses how much of that is left. */
const maxKeptBytes = 1024 * 1024;

export interface RevokedOperation {
  opid: number;
  user: string;
}

/** The running operations of users that are gone, have lost a role since, or are among `ended`. */
export function revokedOperations(ask: AskIn, ended: string[] = []): Promise<RevokedOperation[]> {
  const began = { $subtract: ['$$NOW', { $toLong: { $divide: ['$microsecs_running', 1000] } }] };
  const isOlderThanLoss = { $gt: ['$record.customData.withdrawnAt', { $subtract: [began, marginMs] }] };
  const isOfRecord = { $in: ['$effectiveUsers.db', [app, '$record.customData.authSource']] };
  return aggregate(ask, 1, [
    { $currentOp: { allUsers: true } },
    { $match: { opid: { $exists: true }, killPending: { $ne: true } } },
    { $unwind: '$effectiveUsers' },
    // The members' own user is stored nowhere.
    { $match: { 'effectiveUsers.db': { $nin: ['local', '$external'] } } },
    { $set: { id: { $concat: ['$effectiveUsers.db', '.', '$effectiveUsers.user'] } } },
    { $lookup: { from: 'system.users', localField: 'id', foreignField: '_id', as: 'account' } },
    { $unwind: { path: '$account', preserveNullAndEmptyArrays: true } },
    // The same account, unless that is a twin. See auth-source.ts.
    { $set: { recordId: { $concat: [`${app}.`, '$effectiveUsers.user'] } } },
    { $lookup: { from: 'system.users', localField: 'recordId', foreignField: '_id', as: 'record' } },
    { $unwind: { path: '$record', preserveNullAndEmptyArrays: true } },
    {
      $match: {
        $or: [
          { account: { $exists: false } },
          { id: { $in: ended.map((name) => `${app}.${name}`) } },
          { $expr: { $and: [isOfRecord, isOlderThanLoss] } },
          { 'account.roles': { $size: 0 }, 'account.customData.quorateRevoked': { $exists: true } },
        ],
      },
    },
    // A team chooses the length of its own users' names.
    { $project: { opid: 1, user: { $substrCP: ['$effectiveUsers.user', 0, 63] } } },
  ]);
}

/** Aborts the open transactions of one of Quorate's users, and closes its cursors. The user need not exist. */
export async function killSessionsOf(ask: AskIn, name: string, database = app): Promise<void> {
  const uid = new (driver().BSON.Binary)(createHash('sha256').update(`${name}@${database}`).digest());
  await ask({ killAllSessionsByPattern: [{ uid }] }, 'admin');
}

/**
 * Takes all roles from the users that are defined in a database, and resolves with the number of those users. Their team can make
 * them too many or too large to be read, so the server changes them in place.
 */
export async function revokeAllIn(ask: AskIn, database: string, namespace: string): Promise<number> {
  const due = {
    db: database,
    $or: [{ 'roles.0': { $exists: true } }, { 'customData.quorateRevoked.namespace': { $ne: namespace } }],
  };
  const revoking = (kept: unknown, roles: unknown): Document[] => [
    { $set: { roles: [], customData: { $mergeObjects: [kept, { quorateRevoked: { namespace, roles } }] } } },
  ];
  const isSmall = { $lte: [{ $bsonSize: '$$ROOT' }, maxKeptBytes] };
  const updates = [
    { q: { ...due, $expr: isSmall }, u: revoking('$customData', '$roles'), multi: true },
    // This cannot fail for lack of space, unlike the mark that follows it.
    { q: due, u: { $set: { roles: [] } }, multi: true },
    { q: due, u: revoking({}, []), multi: true },
  ];
  const { nModified, writeErrors } = await ask({ update: 'system.users', updates, ordered: false }, 'admin');
  await forgetCachedUsers(ask);
  if (writeErrors) throw new Error(`the users of ${database} keep their roles: ${writeErrors[0].errmsg}`);
  return nModified;
}
