import type { OwnLogin } from '../../../sdk/internal/engine.ts';
import { ownRole } from '../account.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier, escapeLiteral } from './driver.ts';
import { verifierFor } from './users.ts';

/** Sets the passwords that follow the cluster's own Secret, on the primary. */

async function hasPassword(run: RunSql, role: string, password: string): Promise<boolean> {
  const verifier = escapeLiteral(await verifierFor(run, role, password));
  const found = await run(
    `SELECT FROM pg_authid WHERE rolname = ${escapeLiteral(role)} AND rolpassword = ${verifier}`,
  );
  return found.length > 0;
}

/** Writes nothing if the role has that password: a commit may have to wait for a replica that needs new settings first. */
export async function setPassword(run: RunSql, role: string, password: string): Promise<void> {
  if (await hasPassword(run, role, password)) return;
  await run(
    `ALTER ROLE ${escapeIdentifier(role)} PASSWORD ${escapeLiteral(await verifierFor(run, role, password))}`,
  );
}

/** `postgres` begins with the members' password, and loses it at the first rotation. A password that a DBA has set stays. */
export async function rotateOwnPassword(
  run: RunSql,
  { password = '', otherPassword = '' }: OwnLogin,
): Promise<void> {
  for (const each of [password, otherPassword])
    if (await hasPassword(run, 'postgres', each)) await run('ALTER ROLE postgres PASSWORD NULL');
  await setPassword(run, ownRole, password);
}
