import { createHash } from 'node:crypto';
import type { Redis } from 'ioredis';
import { markerOf, optionalRules, userOfMarker } from '../users.ts';

/** ACL users on one server. Redis does not replicate them. */

export interface AclUser {
  name: string;
  passwords: string[];
  version: string;
  rules: string[];
}

/** Exists only within one transaction. */
const trialUser = 'quorate-trial';

/** Rejects if any command was refused. */
async function transact(redis: Redis, commands: string[][]): Promise<unknown[]> {
  const replies = (await redis.multi(commands).exec()) ?? [];
  const refusal = replies.find(([error]) => error)?.[0];
  if (refusal) throw refusal;
  return replies.map(([, reply]) => reply);
}

/** One transaction for the user and its markers. The start script takes the users from the config file. */
async function changeUser(redis: Redis, name: string, commands: string[][], marker?: string): Promise<void> {
  const names = (await redis.call('ACL', 'USERS')) as string[];
  const outdated = names.filter((each) => userOfMarker(each) === name && each !== marker);
  const deletions = outdated.map((each) => ['acl', 'DELUSER', each]);
  await transact(redis, [...commands, ...deletions, ['config', 'REWRITE']]);
}

/** Redis refuses a rule that names an unknown command. */
async function withoutUnknownCommands(redis: Redis, rules: string[]): Promise<string[]> {
  const optional = optionalRules.filter((rule) => rules.includes(rule));
  if (optional.length === 0) return rules;
  const found = (await redis.call('COMMAND', 'INFO', ...optional.map((rule) => rule.slice(1)))) as unknown[];
  const unknown = optional.filter((_, index) => found[index] === null);
  return rules.filter((rule) => !unknown.includes(rule));
}

/** The rules in a reply of ACL GETUSER, in the server's own spelling. */
function rulesIn(reply: unknown): string[] {
  const fields = reply as unknown[];
  return ['commands', 'keys', 'channels', 'selectors']
    .filter((field) => fields.includes(field))
    .flatMap((field) => [fields[fields.indexOf(field) + 1]].flat(3).join(' ').split(' '))
    .filter(Boolean);
}

/** False only if the new rules merely add to those that the user has. */
async function mayLoseRight(redis: Redis, name: string, rules: string[]): Promise<boolean> {
  const [present, , wanted] = await transact(redis, [
    ['acl', 'GETUSER', name],
    ['acl', 'SETUSER', trialUser, 'reset', 'resetchannels', ...rules],
    ['acl', 'GETUSER', trialUser],
    ['acl', 'DELUSER', trialUser],
  ]);
  if (present === null) return false;
  const unmatched = rulesIn(present);
  for (const rule of rulesIn(wanted)) {
    if (rule === unmatched[0]) unmatched.shift();
    else if (rule.startsWith('-')) return true;
  }
  return unmatched.length > 0;
}

/**
 * Redis checks the rules when a command begins. MONITOR, tracking and a blocked command would outlast the right to them, so a
 * user that may have lost one is disconnected.
 */
export async function setUser(redis: Redis, { name, passwords, version, rules }: AclUser): Promise<void> {
  const known = await withoutUnknownCommands(redis, rules);
  const hashes = passwords.map((each) => `#${createHash('sha256').update(each).digest('hex')}`);
  const marker = markerOf(name, version);
  const commands = [
    ['acl', 'SETUSER', name, 'reset', 'resetchannels', 'on', ...hashes, ...known],
    ['acl', 'SETUSER', marker],
  ];
  if (await mayLoseRight(redis, name, known)) commands.push(['client', 'KILL', 'USER', name]);
  await changeUser(redis, name, commands, marker);
}

/** Redis closes the user's connections. */
export const deleteUser = (redis: Redis, name: string): Promise<void> =>
  changeUser(redis, name, [['acl', 'DELUSER', name]]);
