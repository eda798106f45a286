import type { ExecResult } from './exec.ts';
import type { KubeObject, ResourceType } from './object.ts';
import type { Labels } from './path.ts';

/** `uid` is required, because the name may have been reused. */
export interface DeletePreconditions {
  uid: string;
  resourceVersion?: string;
  /** No precondition: as `kubectl delete --force`. */
  force?: true;
  /** No precondition: overrides the pod's own. */
  gracePeriodSeconds?: number;
}

export interface ListOptions {
  namespace?: string;
  labels?: Labels;
  /** A field selector, by the path of each field. */
  fields?: Record<string, string>;
  /** Gets what was kept so far and the next page, and returns what to keep. So a long list is never in memory at once. */
  keep?(kept: KubeObject[], page: KubeObject[]): KubeObject[];
  signal?: AbortSignal;
}

export interface Listed {
  items: KubeObject[];
  resourceVersion: string;
}

/**
 * A client for one managed Kubernetes cluster. Reads are consistent (no `resourceVersion=0`). Every method throws a
 * `QuorateError`:
 * - KUBE_UNREACHABLE (no response, 5xx), KUBE_BUSY (429)
 * - KUBE_CONFLICT (409 on a precondition), KUBE_EXISTS (409 on create)
 * - KUBE_QUOTA_EXCEEDED, KUBE_ADMISSION_REFUSED, KUBE_WEBHOOK_FAILED (admission)
 * - ANSWER_TOO_LARGE, see exchange.ts
 * - KUBE_INVALID (400, 422), KUBE_FORBIDDEN (RBAC), KUBE_REFUSED (other 4xx)
 *
 * Its `fields` are `status`, `reason`, `message` and `retryAfterSeconds`, which all later requests honour.
 */
export interface Kube {
  /** E.g. `local`. */
  readonly id: string;
  /** `undefined` only if the API server confirms that it does not exist. */
  get(
    type: ResourceType,
    namespace: string | undefined,
    name: string,
    signal?: AbortSignal,
  ): Promise<KubeObject | undefined>;
  list(type: ResourceType, options?: ListOptions): Promise<Listed>;
  create(type: ResourceType, object: KubeObject, signal?: AbortSignal): Promise<KubeObject>;
  /** Has the API server validate and admit the object as in `create`. Nothing is stored. Resolves to the admitted object, if that is known. */
  dryRunCreate(type: ResourceType, object: KubeObject, signal?: AbortSignal): Promise<unknown>;
  /** Server-side apply with field manager `quorate`, forced. */
  apply(type: ResourceType, object: KubeObject, signal?: AbortSignal): Promise<KubeObject>;
  /** JSON merge patch. `metadata.uid` and `metadata.resourceVersion` are preconditions, and fail with KUBE_CONFLICT. */
  patch(
    type: ResourceType,
    namespace: string | undefined,
    name: string,
    patch: object,
    signal?: AbortSignal,
  ): Promise<KubeObject>;
  /** JSON merge patch of the status subresource; preconditions as in `patch`. */
  patchStatus(
    type: ResourceType,
    namespace: string | undefined,
    name: string,
    patch: object,
    signal?: AbortSignal,
  ): Promise<KubeObject>;
  /** Returns `gone` if it does not exist. Throws KUBE_CONFLICT if it was replaced. */
  delete(
    type: ResourceType,
    namespace: string | undefined,
    name: string,
    preconditions: DeletePreconditions,
    signal?: AbortSignal,
  ): Promise<'deleted' | 'gone'>;
  /**
   * Runs a command in a container. Throws as the other verbs do, and after `timeoutMs`. The command may then keep
   * running.
   */
  exec(
    pod: { namespace: string; name: string; container: string },
    command: string[],
    options: { timeoutMs: number; signal?: AbortSignal },
  ): Promise<ExecResult>;
  /** Frees the connections. */
  close(): Promise<void>;
}

/** Read-only access. Commands run through `exec` must not change anything. */
export type ReadableKube = Pick<Kube, 'id' | 'get' | 'list' | 'exec'>;
