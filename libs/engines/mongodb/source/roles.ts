import type { Document } from 'mongodb';
import { forgetCachedUsers } from '../client/accounts.ts';
import type { Ask } from '../client/backup-lock.ts';

/**
 * An adoption sets each user's roles aside, in a field of the user's own document: on the source to fence it, and in the copy
 * until the promotion. Logins still work, open sessions lose their rights at once, and a restart changes nothing.
 */

export const asideField = 'quorateFence';

/** On the source, Quorate's login has this role meanwhile. */
export const fenceRole = { role: 'quorate-fence', db: 'admin' };

export const fenceRoleId = `${fenceRole.db}.${fenceRole.role}`;

/** An expression: a user's roles, wherever they are. */
export const ownRoles: Document = {
  $concatArrays: [
    { $ifNull: [`$${asideField}.roles`, []] },
    { $filter: { input: '$roles', cond: { $ne: ['$$this', fenceRole] } } },
  ],
};

export async function returnRoles(ask: Ask, writeConcern: Document): Promise<void> {
  const u = [{ $set: { roles: ownRoles } }, { $unset: asideField }];
  const updates = [{ q: { [asideField]: { $exists: true } }, u, multi: true }];
  await ask({ update: 'system.users', updates, writeConcern });
  await forgetCachedUsers(ask);
}
