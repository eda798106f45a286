import type { Document } from 'mongodb';
import type { Ask } from '../client/backup-lock.ts';
import { isMonitor, isOfClient, operationsAt } from '../client/operations.ts';
import { findAll } from './connect.ts';
import { asideField, fenceRole, fenceRoleId, ownRoles, returnRoles } from './roles.ts';

/** The fence of a source with access control: no user has a role. See roles.ts. */

/** The application may use the same login as Quorate. So this role writes nothing but what lifts the fence. */
const rights: Document = {
  roles: ['backup', 'clusterMonitor'],
  privileges: [
    { resource: { cluster: true }, actions: ['killop'] },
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

/** Resolves with a test of whether an operation that was authorized before is still running. */
export async function takeRoles(ask: Ask, login: string): Promise<() => Promise<boolean>> {
  if ((await rolesStamp(ask)) === undefined) {
    if (!(await hasFenceRole(ask))) await ask({ createRole: fenceRole.role, ...rights });
    const roles = { $cond: [{ $eq: ['$_id', { $literal: `admin.${login}` }] }, [fenceRole], []] };
    const u = [{ $set: { [asideField]: { roles: ownRoles, at: '$$NOW' }, roles } }];
    const updates = [{ q: isUnfenced, u, multi: true }];
    await ask({ update: 'system.users', updates, writeConcern: { j: true } });
  }
  const earlier = (await operationsAt(ask)).filter((each) => isOfClient(each) && !isMonitor(each));
  return async () => (await operationsAt(ask)).some(({ opid }) => earlier.some((each) => each.opid === opid));
}

export async function giveRolesBack(ask: Ask): Promise<void> {
  if (!(await hasFenceRole(ask))) return;
  await returnRoles(ask, { j: true });
  await ask({ dropRole: fenceRole.role, writeConcern: { j: true } });
}
