import { isError } from '../../errors/catalogue.ts';
import { limits } from '../../reconciler/limits.ts';
import { withReadLimit } from '../../reconciler/read-limit.ts';

/**
 * Runs SQL that a user wrote, on connections that `run` opens. Rows, notices and errors all count. `refuse` turns
 * ANSWER_TOO_LARGE into the engine's refusal, which is recorded and not retried.
 */
export const withInitSqlLimit = <Result>(
  run: () => Promise<Result>,
  refuse: (error: unknown) => Promise<never> | never,
): Promise<Result> =>
  withReadLimit({ maxBytes: limits.initSqlBytes, name: 'the output of initSql' }, run).catch(
    (error: unknown) => (isError(error, 'ANSWER_TOO_LARGE') ? refuse(error) : Promise.reject(error)),
  );
