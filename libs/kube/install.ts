import { isError, QuorateError } from '../errors/catalogue.ts';
import { wait } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import type { Kube } from './kube.ts';
import { type KubeObject, resourceTypes } from './object.ts';

const crdType = resourceTypes.customResourceDefinition;
const establishPollMs = 100;
const establishTimeoutMs = 30_000;

/**
 * Installs or updates the CRDs, and waits until they are established. A current CRD is not written, so read permission
 * suffices if it is installed separately. Without write permission, an outdated CRD is used with a warning. A missing
 * one is reported as KUBE_CRD_MISSING, and only that kind waits.
 */
export async function installCrds(
  kube: Kube,
  crds: KubeObject[],
  { log, signal }: { log: Log; signal: AbortSignal },
): Promise<void> {
  for (const crd of crds) {
    const { name } = crd.metadata;
    const installed = await look(kube, name, signal);
    if (installed === 'forbidden' || !covers(installed?.['spec'], crd['spec'])) {
      try {
        await kube.apply(crdType, crd, signal);
      } catch (error) {
        if (!isError(error, 'KUBE_FORBIDDEN')) throw error;
        const reason = error.fields['message'];
        if (installed === undefined) {
          const { code, message, help } = new QuorateError('KUBE_CRD_MISSING', `${name} (${reason})`);
          log.error({ crd: name, code, help }, message);
          continue;
        }
        log.warn(
          { crd: name, reason },
          'no RBAC permission to install or update a CRD; using the installed one',
        );
        continue;
      }
    }
    await established(kube, name, signal);
  }
}

/** `forbidden` if RBAC denies the read. The watch then shows whether it exists. */
async function look(
  kube: Kube,
  name: string,
  signal: AbortSignal,
): Promise<KubeObject | 'forbidden' | undefined> {
  try {
    return await kube.get(crdType, undefined, name, signal);
  } catch (error) {
    if (isError(error, 'KUBE_FORBIDDEN')) return 'forbidden';
    throw error;
  }
}

/** Whether `present` includes `wanted`. The API server adds defaults and drops empty fields. */
function covers(present: unknown, wanted: unknown): boolean {
  if (typeof wanted !== 'object' || wanted === null) return present === wanted;
  const { length } = Object.keys(wanted);
  if (length === 0) return true;
  if (typeof present !== 'object' || present === null) return false;
  // A list must match in length. An object may have more fields.
  if (Array.isArray(wanted) && Object.keys(present).length !== length) return false;
  return Object.entries(wanted).every(([field, value]) =>
    covers((present as Record<string, unknown>)[field], value),
  );
}

/** Throws KUBE_REFUSED on a name conflict with another CRD. */
async function established(kube: Kube, name: string, signal: AbortSignal): Promise<void> {
  const deadlineMs = performance.now() + establishTimeoutMs;
  while (performance.now() < deadlineMs) {
    const conditions = conditionsOf(await kube.get(crdType, undefined, name, signal));
    if (conditions.get('Established')?.status === 'True') return;
    const names = conditions.get('NamesAccepted');
    if (names?.status === 'False')
      throw new QuorateError('KUBE_REFUSED', `${name}: ${names.message}`, { name });
    await wait(establishPollMs, signal);
    signal.throwIfAborted();
  }
  throw new QuorateError('KUBE_UNREACHABLE', `${name} is applied but not served yet`, { name });
}

interface Condition {
  type: string;
  status: string;
  message?: string;
}

function conditionsOf(crd: KubeObject | undefined): Map<string, Condition> {
  const status = crd?.['status'] as { conditions?: Condition[] } | undefined;
  return new Map((status?.conditions ?? []).map((condition) => [condition.type, condition]));
}
