import { z } from 'zod';
import type { AppSpec } from './resource.ts';

/** The probes of an App that can kill its members. Pure. */

/** The API server checks the rest, in the dry run of the pod. */
export const probe = z.looseObject({});

/** Kubernetes' defaults. */
const defaults = { initialDelaySeconds: 0, periodSeconds: 10, timeoutSeconds: 1, failureThreshold: 3 };
const defaultGraceSeconds = 30;

/** By then a liveness probe that never passes has restarted the container. A startup probe has passed once the member is ready. */
export function provenAfterMs({ live, pod }: AppSpec): number | undefined {
  if (!live) return undefined;
  const of = (field: keyof typeof defaults): number => Number(live[field]) || defaults[field];
  const graceSeconds =
    Number(live['terminationGracePeriodSeconds']) ||
    (pod?.terminationGracePeriodSeconds ?? defaultGraceSeconds);
  const turnSeconds = Math.max(of('periodSeconds'), of('timeoutSeconds'));
  return 1000 * (of('initialDelaySeconds') + (of('failureThreshold') + 1) * turnSeconds + graceSeconds);
}
