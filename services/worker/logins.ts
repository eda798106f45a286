import type { z } from 'zod';
import { openRelay } from '../../libs/bus/relay.ts';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { ensurePassword } from '../../libs/kube/generated-password.ts';
import { kubesOf } from '../../libs/kube/registered/settings.ts';
import { wait } from '../../libs/service/backoff.ts';
import type { Service, ServiceContext } from '../../libs/service/run.ts';
import type { workerSettings } from './settings.ts';

type Config = z.infer<typeof workerSettings>;

const retryMs = 1000;
const requestTimeoutMs = 10_000;

/**
 * Runs the service with the passwords of the bundled NATS and Redis. The chart renders their Secrets empty, because a rendered
 * password would differ in each rendering, and be readable wherever that is stored. The servers start once the Secrets are filled.
 * An init container could not fill them, because it has no network in some service meshes.
 */
export const withGeneratedLogins =
  (service: Service<typeof workerSettings>): Service<typeof workerSettings> =>
  async (context) => {
    const { signal } = context;
    const config = await untilPasswords(context);
    if (config === undefined) return;
    const { QUORATE_NATS_RELAY_PORT: port, NATS_URL: url, NATS_USER: user, NATS_PASSWORD: password } = config;
    if (port !== undefined && user !== undefined && password !== undefined)
      await openRelay({ port, url, user, password, signal });
    await service({ ...context, config });
  };

/** The settings with the passwords, or `undefined` if the signal is aborted before they are known. */
async function untilPasswords({ config, log, signal }: ServiceContext<Config>): Promise<Config | undefined> {
  const { QUORATE_NATS_LOGIN: natsSecret, QUORATE_REDIS_LOGIN: redisSecret } = config;
  if (natsSecret === undefined && redisSecret === undefined) return config;
  const { home } = kubesOf(config);
  const passwordIn = (path: string): Promise<string> =>
    ensurePassword(home, path, AbortSignal.any([signal, AbortSignal.timeout(requestTimeoutMs)]));
  let problem: string | undefined;
  try {
    for (; !signal.aborted; await wait(retryMs, signal)) {
      try {
        return {
          ...config,
          ...(natsSecret && { NATS_PASSWORD: await passwordIn(natsSecret) }),
          ...(redisSecret && { REDIS_PASSWORD: await passwordIn(redisSecret) }),
        };
      } catch (error) {
        const reason = messageOf(error);
        if (reason !== problem) log.warn({ reason }, 'cannot get the passwords of NATS and Redis; retrying');
        problem = reason;
      }
    }
    return undefined;
  } finally {
    await home.close();
  }
}
