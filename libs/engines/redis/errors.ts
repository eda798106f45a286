import { entry, errorsOf, messageOf, type QuorateError } from '../../errors/catalogue.ts';

/** The errors of Redis' nodes. */
const entries = {
  REDIS_UNREACHABLE: entry(
    true,
    'the Redis node did not answer',
    'Check that the member runs and that its port can be reached; Quorate keeps trying.',
  ),
  REDIS_LOGIN_REFUSED: entry(
    true,
    "the Redis node refused Quorate's password",
    'Put back the password of the user default, or delete the pod. To change it, use spec.password.secret.',
  ),
  REDIS_TOO_BUSY: entry(
    true,
    'the Redis node runs a long script, or has no connection left',
    'Wait, or end the script with SCRIPT KILL; raise maxclients in spec.config.',
  ),
  REDIS_REFUSED: entry(
    false,
    'the Redis node refused the request',
    "Read the reason, which is Redis' own message.",
  ),
  REDIS_NOT_COPIED: entry(
    true,
    'the data of Redis could not be copied',
    'Quorate tries again. A backup needs a primary of each shard that answers, and no slots that are being moved.',
  ),
};

export const { make: redisError, is: isRedisError } = errorsOf(entries);

/** For what ioredis has thrown. `call`: what was asked, and where. */
export function errorOf(error: unknown, call: string): QuorateError {
  const said = messageOf(error);
  const detail = `${call}: ${said}`;
  if ((error as Error).name !== 'ReplyError') return redisError('REDIS_UNREACHABLE', detail);
  if (/^(WRONGPASS|NOAUTH|NOPERM) /.test(said)) return redisError('REDIS_LOGIN_REFUSED', detail);
  return redisError(
    /^(BUSY |ERR max number of clients)/.test(said) ? 'REDIS_TOO_BUSY' : 'REDIS_REFUSED',
    detail,
  );
}
