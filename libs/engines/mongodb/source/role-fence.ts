import type { Document } from 'mongodb';
import { forgetCachedUsers } from '../client/accounts.ts';
import type { Ask } from '../client/backup-lock.ts';
import { isMonitor, isOfClient, operationsAt } from '../client/operations.ts';
import { findAll, hasCode, unauthorized } from './connect.ts';
import { asideField, fenceRole, fenceRoleId, ownRoles, returnRoles } from './roles.ts';

/** The fence of a source with access control: no user has a role. See roles.ts. */

/** The application may use the same login as Quorate. So this role writes nothing but what lifts the fence. */
const rights: Document = {
  roles: ['backup', 'clusterMonitor'],
  privileges: [
    { resource: { cluster: true }, actions: ['killop', 'invalidateUserCache'] },
    { resource: { db: 'admin', collection: 'system.users' }, actions: ['update'] },
  ],
};

const isUnfenced: Document = {
  $or: [{ [asideField]: { $exists: false } }, { roles: { $elemMatch: { $ne: fenceRole } } }],
};

/** It is created first, and dropped last. */
const hasFenceRole = async (ask: Ask): Promise<boolean> =>
  (await findAll(ask, 'admin', 'system.roles', [{ $match: { _id: fenceRoleId } }])).length > 0;

/** When a user last lost its roles. `undefined` while one has some. */
export async function rolesStamp(ask: Ask): Promise<string | undefined> {
  if ((await findAll(ask, 'admin', 'system.users', [{ $match: isUnfenced }, { $limit: 1 }])).length > 0)
    return undefined;
  const [last] = await findAll<{ at: Date }>(ask, 'admin', 'system.users', [
    { $group: { _id: null, at: { $max: `$${asideField}.at` } } },
  ]);
  return last?.at.toISOString();
}

/** So that the last acknowledged writes survive a crash before they are copied. The update matches no user. */
const flushJournal = (ask: Ask): Promise<unknown> =>
  ask({ update: 'system.users', updates: [{ q: { _id: '' }, u: {} }], writeConcern: { j: true } });

/** Resolves with a test of whether an operation that was authorized before is still running. */
export async function takeRoles(ask: Ask, login: string): Promise<() => Promise<boolean>> {
  const isTaken = (await rolesStamp(ask)) !== undefined;
  if (!isTaken) {
    if (!(await hasFenceRole(ask))) await ask({ createRole: fenceRole.role, ...rights });
    const roles = { $cond: [{ $eq: ['$_id', { $literal: `admin.${login}` }] }, [fenceRole], []] };
    const u = [{ $set: { [asideField]: { roles: ownRoles, at: '$$NOW' }, roles } }];
    const updates = [{ q: isUnfenced, u, multi: true }];
    await ask({ update: 'system.users', updates, writeConcern: { j: true } });
  }
  // The role of a fence that 0.4.0 has closed does not allow this.
  await forgetCachedUsers(ask).catch((error: unknown) => {
    if (!isTaken || !hasCode(error, unauthorized)) throw error;
  });
  const earlier = (await operationsAt(ask)).filter((each) => isOfClient(each) && !isMonitor(each));
  return async () => {
    if ((await operationsAt(ask)).some(({ opid }) => earlier.some((each) => each.opid === opid))) return true;
    await flushJournal(ask);
    return false;
  };
}

export async function giveRolesBack(ask: Ask): Promise<void> {
  if (!(await hasFenceRole(ask))) return;
  await returnRoles(ask, { j: true });
  await ask({ dropRole: fenceRole.role, writeConcern: { j: true } });
}
