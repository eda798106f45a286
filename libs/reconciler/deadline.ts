import { isError, QuorateError } from '../errors/catalogue.ts';

/** Rejects with DEADLINE_EXCEEDED unless the work settles in time. The work itself goes on. */
export async function withDeadline<Result>(
  what: string,
  limitMs: number,
  work: Result | Promise<Result>,
): Promise<Result> {
  const late = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    late.reject(new QuorateError('DEADLINE_EXCEEDED', `${what} has a limit of ${limitMs / 1000} s`));
  }, limitMs);
  try {
    return await Promise.race([work, late.promise]);
  } finally {
    clearTimeout(timer);
  }
}

/** For optional data: `undefined` unless it arrives in time. */
export const unlessLate = <Result>(
  limitMs: number,
  work: Result | Promise<Result>,
): Promise<Result | undefined> =>
  withDeadline('optional data', limitMs, work).catch((error: unknown) => {
    if (isError(error, 'DEADLINE_EXCEEDED')) return undefined;
    throw error;
  });
