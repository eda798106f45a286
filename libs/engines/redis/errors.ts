import { entry, errorsOf, messageOf, type QuorateError } from '../../sdk/internal/plan.ts';

const entries = {
  REDIS_UNREACHABLE: entry(
    true,
    'the Redis node is unreachable',
    'Check that the member is running and its port is reachable. Quorate retries.',
  ),
  REDIS_LOGIN_REFUSED: entry(
    true,
    "the Redis node refused Quorate's password",
    'Restore the password of the user default, or delete the pod. To change the password, use spec.password.secret.',
  ),
  REDIS_TOO_BUSY: entry(
    true,
    'the Redis node is busy with a script, or has reached maxclients',
    'Wait, run SCRIPT KILL, or raise maxclients in spec.config.',
  ),
  REDIS_REFUSED: entry(false, 'the Redis node refused the request', 'See the Redis error message.'),
  REDIS_NOT_COPIED: entry(
    true,
    'the Redis backup failed',
    'Quorate retries. A backup needs a reachable primary in each shard, and no slot migration.',
  ),
};

export const { make: redisError, is: isRedisError } = errorsOf(entries);

/** Maps an ioredis error. `call` names the command and the address. */
export function errorOf(error: unknown, call: string): QuorateError {
  if (isRedisError(error, 'REDIS_REFUSED')) return error as QuorateError;
  const text = messageOf(error);
  const detail = `${call}: ${text}`;
  if ((error as Error).name !== 'ReplyError') return redisError('REDIS_UNREACHABLE', detail);
  if (/^(WRONGPASS|NOAUTH|NOPERM) /.test(text)) return redisError('REDIS_LOGIN_REFUSED', detail);
  return redisError(
    /^(BUSY |ERR max number of clients)/.test(text) ? 'REDIS_TOO_BUSY' : 'REDIS_REFUSED',
    detail,
  );
}
