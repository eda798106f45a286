import type { SourceLink } from '../../../sdk/internal/plan.ts';
import { isRedisError } from '../errors.ts';
import { fieldOf } from '../facts.ts';
import { atSource, type Session } from '../source/sessions.ts';
import { sourceSettings } from '../source/settings.ts';
import { mastersAt } from './sentinels.ts';

/** What would cost a client of an adopted source its login, or defeat the fence. `users`: its ACL users, but for `default`. */
export async function adoptionProblems(
  source: Session,
  link: SourceLink,
  users: string[],
): Promise<string[]> {
  const { call } = source;
  const { logins = [] } = sourceSettings.parse(link.settings);
  const { password, username = 'default' } = link.server ?? {};
  const lost = [...(password && username === 'default' ? ['default'] : []), ...users].filter(
    (name) => !logins.includes(name),
  );
  const [client] = await call<unknown[]>('COMMAND', 'INFO', 'client');
  return [
    link.adoption?.isDump && 'it is adopted only online: remove spec.source.adopt.method',
    lost.length > 0 &&
      `these users could not log in: ${lost.join(', ')}. Name the Secret of each in spec.users, and that of default in spec.password`,
    !client && 'the fence needs the command CLIENT: enable it on the source',
    await sentinelProblem(source, link),
  ].filter((problem) => typeof problem === 'string');
}

async function sentinelProblem({ call }: Session, link: SourceLink): Promise<string | undefined> {
  const [, watching] = await call<[string, number]>('PUBSUB', 'NUMSUB', '__sentinel__:hello');
  const { companion: server } = link;
  const elsewhere =
    'Sentinels outside its pods watch the source, and their clients would be left behind: use spec.source without adopt';
  if (!server)
    return watching > 0
      ? 'Sentinel watches the source: if it runs in the same pods, set spec.sentinel. Otherwise use spec.source without adopt'
      : undefined;
  const { masterName } = sourceSettings.parse(link.settings);
  const info = await call<string>('INFO', 'all');
  if (watching > Number(fieldOf(info, 'connected_slaves')) + 1) return elsewhere;
  try {
    const [master, ...others] = await atSource({ server }, mastersAt);
    if (others.length > 0)
      return 'its Sentinel also monitors other primaries, whose clients would be left behind';
    if (master?.['name'] !== masterName)
      return `its Sentinel does not know the name ${masterName}: correct spec.sentinel.masterName`;
    return master?.['runid'] === fieldOf(info, 'run_id')
      ? undefined
      : 'its Sentinel names another primary: wait until the failover has ended';
  } catch (error) {
    if (isRedisError(error, 'REDIS_LOGIN_REFUSED'))
      return "its Sentinel refuses the login: name that password's Secret in spec.sentinel.password";
    if (!isRedisError(error, 'REDIS_UNREACHABLE')) throw error;
    return `no Sentinel answers on port ${server.port} of spec.source.host: add that port to its Service. If the source has no Sentinel, set spec.sentinel after the promotion`;
  }
}
