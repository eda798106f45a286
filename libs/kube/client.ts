import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { isError, QuorateError } from '../errors/catalogue.ts';
import { openAccess } from './access.ts';
import { runCommand } from './exec.ts';
import { failureOf, isAbsent, type Reply, unreachable } from './failure.ts';
import type { Kube, Listed, ListOptions } from './kube.ts';
import {
  apiVersionOf,
  type KubeObject,
  type ObjectMeta,
  type ResourceType,
  resourceTypes,
} from './object.ts';
import { isPossibleName, type Labels, pathOf, selectorOf } from './path.ts';
import { createRateLimit, type RateLimit } from './rate-limit.ts';
import { type Asked, openRequests } from './request.ts';
import { sharePodParts } from './shared-parts.ts';

export interface WatchableKube extends Kube {
  /** The scope of lists and watches. `undefined` means all namespaces. */
  readonly namespaces: readonly string[] | undefined;
  /** The raw JSON lines of one watch. Throws as the other verbs do, and KUBE_GONE if `resourceVersion` has expired. */
  openWatch(
    type: ResourceType,
    options: {
      /** Defaults to all namespaces. */
      namespace?: string;
      labels?: Labels;
      fields?: Record<string, string>;
      resourceVersion: string;
      /** The server ends the watch after so long. */
      timeoutSeconds: number;
      signal: AbortSignal;
    },
  ): Promise<Readable>;
  /** Whether the API server accepts the credentials. Throws KUBE_UNREACHABLE without a response. */
  answers(signal?: AbortSignal): Promise<boolean>;
  /** The last lines of a container's log, like `kubectl logs --tail`. `previous`: of its run before the last restart. */
  logs(
    container: { namespace: string; name: string; container: string },
    options: { tailLines: number; previous?: boolean; signal: AbortSignal },
  ): Promise<string>;
  /** Like `kubectl auth can-i`. Throws as the other verbs do. */
  may(right: Permission): Promise<boolean>;
}

/** An RBAC permission. */
export interface Permission {
  verb: string;
  group: string;
  resource: string;
  subresource?: string;
  namespace?: string;
  name?: string;
}

export interface ConnectOptions {
  id: string;
  /** Without it, as kubectl: `KUBECONFIG`, `~/.kube/config`, the pod's own service account. */
  kubeconfigPath?: string | undefined;
  /** The text of a kubeconfig in place of a file. */
  kubeconfig?: string;
  /** Authenticates with only this bearer token. */
  token?: string | undefined;
  /** Limits lists and watches. Defaults to all namespaces. */
  namespaces?: readonly string[] | undefined;
  /** Per request. */
  timeoutMs?: number;
  /** Shared by all verbs. Unlimited by default. */
  rateLimit?: RateLimit;
  /** Every write is a server-side dry run. */
  dryRun?: true;
  fieldManager?: string;
  /** The API refuses unknown fields, as it does for kubectl, and does not drop them. */
  isStrict?: true;
}

const ourName = 'quorate';
const pageSize = 500;
const mergePatch = 'application/merge-patch+json';
const applyPatch = 'application/apply-patch+yaml';

type At = [namespace?: string | undefined, name?: string, subresource?: 'status'];

/** A request for a collection, an object or a subresource. */
type Asking = Omit<Asked, 'path'> & { at?: At };

/**
 * Sends nothing before the first verb. Throws CONFIG_INVALID without a usable kubeconfig. An aborted verb throws the
 * signal's reason.
 */
/** One line can be of any length. */
const maxLogBytes = 1024 * 1024;

export function connectKube(options: ConnectOptions): WatchableKube {
  const {
    id,
    kubeconfigPath,
    kubeconfig,
    namespaces,
    timeoutMs = 10_000,
    rateLimit,
    fieldManager = ourName,
  } = options;
  const access = openAccess({ path: kubeconfigPath, text: kubeconfig }, options.token);
  const turn = rateLimit && createRateLimit(rateLimit);
  const requests = openRequests(access, { userAgent: ourName, timeoutMs, turn });
  const trying = options.dryRun ? { dryRun: 'All' } : {};
  const writing = { fieldManager, ...trying, ...(options.isStrict && { fieldValidation: 'Strict' }) };

  function ask(type: ResourceType, { at = [], ...asked }: Asking): Promise<Reply> {
    return requests.ask({ ...asked, path: pathOf(type, ...at) });
  }
  async function object(type: ResourceType, asking: Asking): Promise<KubeObject> {
    return readObject(type, await ask(type, asking));
  }
  const sent = (type: ResourceType, given: KubeObject): KubeObject => ({
    ...given,
    apiVersion: apiVersionOf(type),
  });

  async function list(type: ResourceType, options: Parameters<Kube['list']>[1] = {}): Promise<Listed> {
    const { namespace } = options;
    if (namespace !== undefined || namespaces === undefined || !type.namespaced)
      return listOne(type, namespace, options);
    const lists = await Promise.all(namespaces.map((each) => listOne(type, each, options)));
    // The oldest resourceVersion, so a watch may repeat changes but misses none.
    return { items: lists.flatMap(({ items }) => items), resourceVersion: lists[0]?.resourceVersion ?? '' };
  }

  async function listOne(
    type: ResourceType,
    namespace: string | undefined,
    { labels, fields, keep = (kept, page) => kept.concat(page), signal }: ListOptions,
  ): Promise<Listed> {
    let items: KubeObject[] = [];
    let limit = pageSize;
    const selector = {
      ...(labels && { labelSelector: selectorOf(labels) }),
      ...(fields && { fieldSelector: selectorOf(fields) }),
    };
    let next: string | undefined;
    const share = sharePodParts();
    for (;;) {
      const query = { ...selector, limit, ...(next ? { continue: next } : {}) };
      const page = await object(type, { method: 'GET', at: [namespace], query, signal }).catch(
        (error: unknown) => {
          if (!isError(error, 'ANSWER_TOO_LARGE') || limit === 1) throw error;
        },
      );
      if (!page) {
        // Users choose the size of their objects.
        limit = Math.ceil(limit / 8);
        continue;
      }
      const { resourceVersion = '', continue: more } = page.metadata as {
        resourceVersion?: string;
        continue?: string;
      };
      // Items of a list come without their kind.
      const typed = { apiVersion: apiVersionOf(type), kind: type.kind };
      const listed = ((page['items'] ?? []) as KubeObject[]).map((item) => ({ ...item, ...typed }));
      if (more && type.kind === resourceTypes.pod.kind) listed.forEach(share);
      items = keep(items, listed);
      if (!more) return { items, resourceVersion };
      next = more;
    }
  }

  /** The API server ignores a uid in a status patch, so the uid precondition is converted to a resourceVersion. */
  async function withVersion(
    type: ResourceType,
    namespace: string | undefined,
    name: string,
    patch: { metadata?: Partial<ObjectMeta> },
    signal?: AbortSignal,
  ): Promise<object> {
    const { uid, resourceVersion: known } = patch.metadata ?? {};
    // No two objects ever have the same resourceVersion.
    if (uid === undefined || known !== undefined) return patch;
    const present = await object(type, { method: 'GET', at: [namespace, name], signal });
    const { uid: presentUid, resourceVersion } = present.metadata;
    if (presentUid !== uid) {
      const detail = `${type.kind} ${namespace ?? ''}/${name} is another object: its uid is ${presentUid}, not ${uid}`;
      throw new QuorateError('KUBE_CONFLICT', detail);
    }
    return { ...patch, metadata: { resourceVersion, ...patch.metadata } };
  }

  const patched = (
    type: ResourceType,
    asking: Pick<Asking, 'at' | 'contentType' | 'body' | 'signal'>,
    query = {},
  ) => object(type, { method: 'PATCH', query: { ...writing, ...query }, ...asking });

  return {
    id,
    namespaces,
    async get(type, namespace, name, signal) {
      // Names come from specs, too.
      if (!isPossibleName(name)) return undefined;
      const reply = await ask(type, { method: 'GET', at: [namespace, name], signal });
      return isAbsent(reply, name) ? undefined : readObject(type, reply);
    },
    list,
    async may(resourceAttributes) {
      const apiVersion = 'authorization.k8s.io/v1';
      const body = { apiVersion, kind: 'SelfSubjectAccessReview', spec: { resourceAttributes } };
      const reply = await requests.ask({
        method: 'POST',
        path: `/apis/${apiVersion}/selfsubjectaccessreviews`,
        body,
      });
      if (reply.status >= 300) throw failureOf(reply);
      return (reply.body as { status?: { allowed?: unknown } } | null)?.status?.allowed === true;
    },
    async create(type, created, signal) {
      const { namespace } = created.metadata;
      const body = sent(type, created);
      return object(type, { method: 'POST', at: [namespace], query: writing, body, signal });
    },
    async dryRunCreate(type, created, signal) {
      const [body, query] = [sent(type, created), { ...writing, dryRun: 'All' }];
      return object(type, { method: 'POST', at: [created.metadata.namespace], query, body, signal });
    },
    async apply(type, applied, signal) {
      const { namespace, name } = applied.metadata;
      const body = sent(type, applied);
      return patched(type, { at: [namespace, name], contentType: applyPatch, body, signal }, { force: true });
    },
    patch(type, namespace, name, patch, signal) {
      return patched(type, { at: [namespace, name], contentType: mergePatch, body: patch, signal });
    },
    async patchStatus(type, namespace, name, patch, signal) {
      const body = await withVersion(type, namespace, name, patch, signal);
      return patched(type, { at: [namespace, name, 'status'], contentType: mergePatch, body, signal });
    },
    async delete(type, namespace, name, { force, gracePeriodSeconds, ...preconditions }, signal) {
      const body = {
        apiVersion: 'v1',
        kind: 'DeleteOptions',
        propagationPolicy: 'Background',
        preconditions,
        gracePeriodSeconds: force ? 0 : gracePeriodSeconds,
      };
      const asking: Asking = { method: 'DELETE', at: [namespace, name], query: trying, body, signal };
      const reply = await ask(type, asking);
      if (isAbsent(reply, name)) return 'gone';
      if (reply.status >= 300) throw failureOf(reply);
      return 'deleted';
    },
    async openWatch(type, { namespace, labels, fields, resourceVersion, timeoutSeconds, signal }) {
      const query = {
        watch: true,
        allowWatchBookmarks: true,
        timeoutSeconds,
        resourceVersion,
        ...(labels === undefined ? {} : { labelSelector: selectorOf(labels) }),
        ...(fields && { fieldSelector: selectorOf(fields) }),
      };
      const path = pathOf(type, namespace);
      return requests.stream({ method: 'GET', path, query, signal });
    },
    async logs({ namespace, name, container }, { tailLines, previous = false, signal }) {
      const path = pathOf(resourceTypes.pod, namespace, name, 'log');
      const query = {
        container,
        tailLines: `${tailLines}`,
        previous: `${previous}`,
        limitBytes: `${maxLogBytes}`,
      };
      return text(await requests.stream({ method: 'GET', path, query, signal }));
    },
    async answers(signal) {
      // Every account may read /version.
      const { status } = await requests.ask({ method: 'GET', path: '/version', signal });
      return status === 200;
    },
    async exec({ namespace, name, container }, command, { timeoutMs: limitMs, signal }) {
      const path = pathOf(resourceTypes.pod, namespace, name, 'exec');
      const limit = AbortSignal.timeout(limitMs);
      const query = { container, command };
      try {
        const bound = signal ? AbortSignal.any([signal, limit]) : limit;
        await turn?.(bound);
        const ran = await runCommand(await access.access(), path, query, bound);
        if (ran) return ran;
      } catch (error) {
        signal?.throwIfAborted();
        throw error instanceof QuorateError ? error : unreachable(`GET ${path}`, error);
      }
      // A plain GET runs nothing, and returns the reason for the refusal.
      throw failureOf(await requests.ask({ method: 'GET', path, query, signal }));
    },
    close: () => requests.close(),
  };
}

/** Throws for an error response. */
function readObject(type: ResourceType, reply: Reply): KubeObject {
  if (reply.status >= 300) throw failureOf(reply);
  const object = reply.body as Partial<KubeObject> | null;
  if (typeof object?.metadata !== 'object')
    throw unreachable(reply.request, new Error('the response is not an object'));
  return { ...(object as KubeObject), apiVersion: apiVersionOf(type) };
}
