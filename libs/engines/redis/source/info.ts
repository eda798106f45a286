/** Parses INFO and COMMAND. Pure. */

/** For each database, the number of keys without a TTL. The others may expire at any time. */
export const persistentKeysIn = (info: string): Map<number, number> =>
  new Map(
    [...info.matchAll(/^db(\d+):keys=(\d+),expires=(\d+)/gm)].map(([, database, keys, expiring]) => [
      Number(database),
      Number(keys) - Number(expiring),
    ]),
  );

export const modulesIn = (info: string): string[] =>
  [...info.matchAll(/^module:name=([^,]+)/gm)].map(([, name = '']) => name);

/** An entry of COMMAND. Subcommands are the tenth field, from Redis 7 on. */
export type Command = [name: string, arity: number, flags: string[], ...rest: unknown[]];

export const writeCommandsIn = (commands: Command[]): string[] =>
  commands.flatMap((command) => [
    ...(command[2].includes('write') ? [command[0].toLowerCase()] : []),
    ...writeCommandsIn((command[9] ?? []) as Command[]),
  ]);

/**
 * How many write commands clients and their scripts have run. Unlike the replication offset, this does not move with
 * pings and expirations.
 */
export const writesIn = (info: string, writeCommands: Set<string>): number =>
  [...info.matchAll(/^cmdstat_([^:]+):calls=(\d+)/gm)]
    .filter(([, name = '']) => writeCommands.has(name.toLowerCase()))
    .reduce((sum, [, , calls]) => sum + Number(calls), 0);
