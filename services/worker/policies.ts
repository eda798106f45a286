import { messageOf } from '../../libs/errors/catalogue.ts';
import { policyTypeOf } from '../../libs/kube/admission-policy.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { kubesOf } from '../../libs/kube/registered/settings.ts';
import { wait } from '../../libs/service/backoff.ts';
import type { Log } from '../../libs/service/log.ts';
import type { Service } from '../../libs/service/run.ts';
import type { workerSettings } from './settings.ts';

const retryMs = 1000;

/**
 * Runs the service once the chart's admission policies are applied, because an OLM bundle cannot hold them. Without them, a User
 * could borrow any Secret of its namespace, so nothing is reconciled before.
 */
export const withAdmissionPolicies =
  (service: Service<typeof workerSettings>): Service<typeof workerSettings> =>
  async (context) => {
    const { config, log, signal } = context;
    const policies = config.QUORATE_ADMISSION_POLICIES;
    if (policies) {
      const { home } = kubesOf(config);
      await untilApplied(home, policies, log, signal).finally(() => home.close());
    }
    if (!signal.aborted) await service(context);
  };

async function untilApplied(
  kube: Kube,
  policies: KubeObject[],
  log: Log,
  signal: AbortSignal,
): Promise<void> {
  let problem: string | undefined;
  for (; !signal.aborted; await wait(retryMs, signal)) {
    try {
      for (const policy of policies) await kube.apply(policyTypeOf(policy), policy, signal);
      return;
    } catch (error) {
      const reason = messageOf(error);
      if (reason !== problem) log.warn({ reason }, 'cannot apply the admission policies; retrying');
      problem = reason;
    }
  }
}
