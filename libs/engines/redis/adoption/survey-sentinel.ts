import type { Login, Survey, Surveying } from '../../../sdk/internal/plan.ts';
import { isRedisError } from '../errors.ts';
import { fieldOf } from '../facts.ts';
import { sentinelPort } from '../ports.ts';
import { atSource } from '../source/sessions.ts';
import { type Instance, mastersAt } from './sentinels.ts';

/** What `quorate adopt` reads of the Sentinel in a source's pod. */

export interface SentinelSurvey extends Pick<Survey, 'carried' | 'lost' | 'problems'> {
  login?: Login;
  /** Fields of the cluster's spec. */
  spec?: object;
}

async function firstLogin({
  logins,
  serverFor,
}: NonNullable<Surveying['companion']>): Promise<[Login, Instance[]] | undefined> {
  for (const login of logins)
    try {
      return [login, await atSource({ server: serverFor(login) }, mastersAt)];
    } catch (error) {
      if (!isRedisError(error, 'REDIS_LOGIN_REFUSED')) throw error;
    }
  return undefined;
}

/** `info` is that of the server in the same pod. */
export async function surveySentinel(
  { companion, login: ofServer, secretOf }: Surveying,
  info: string,
): Promise<SentinelSurvey | undefined> {
  if (!companion) return undefined;
  // No password comes first, as for the server.
  const logins = [{}, ofServer, ...companion.logins].filter(
    ({ username = 'default' }: Login) => username === 'default',
  );
  const [login, [master] = []] = (await firstLogin({ ...companion, logins })) ?? [];
  if (!login)
    return {
      problems: [
        'its Sentinel refuses the user default with each password that the pod gets: write the manifest, with spec.sentinel.password',
      ],
    };
  const masterName = master?.['name'];
  if (masterName === undefined) return { problems: ['its Sentinel monitors no primary'] };
  // Only the first pod is copied, and it is the one that starts first after --undo.
  if (fieldOf(info, 'role') !== 'master')
    return {
      problems: [
        `Sentinel has made another pod the primary: run CONFIG SET replica-priority 1 on the first pod, and ten seconds later SENTINEL FAILOVER ${masterName} on its port ${sentinelPort}`,
      ],
    };
  const isShared =
    login.password?.text === ofServer.password?.text && (ofServer.username ?? 'default') === 'default';
  const secret = login.password && !isShared ? secretOf(login.password) : undefined;
  const password = login.password && { ...(secret && { secret: secret.name, secretKey: secret.key }) };
  return {
    login,
    spec: { sentinel: { masterName, ...(password && { password }) } },
    carried: [
      `Sentinel's port ${sentinelPort} and master name ${masterName}${password ? ', and its password' : ''}`,
    ],
    lost: ["Sentinel's settings and scripts, and SENTINEL FAILOVER: Quorate decides failovers"],
  };
}
