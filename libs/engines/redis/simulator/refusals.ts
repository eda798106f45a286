import { redisError } from '../errors.ts';

/** Stubs for the commands that a server rejects in its mode. */
export const refusing = <Name extends string>(
  why: string,
  ...names: Name[]
): Record<Name, () => Promise<never>> =>
  Object.fromEntries(
    names.map((name) => [
      name,
      async () => {
        throw redisError('REDIS_REFUSED', `${name}: ${why}`);
      },
    ]),
  ) as Record<Name, () => Promise<never>>;
