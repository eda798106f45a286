import { QuorateError } from '../errors/catalogue.ts';
import type { Kube } from './kube.ts';
import { mergePatch } from './merge-patch.ts';
import type { KubeObject, ObjectMeta, ResourceType } from './object.ts';

/** A Kubernetes API in memory, with the preconditions of the real one: for tests, and for simulated worlds. */
export interface MemoryKube extends Kube {
  /** What was written, in order, e.g. "create Pod a". */
  readonly writes: string[];
  /** Stores an object as an external client would. Assigns a uid if it has none. */
  put(type: ResourceType, object: KubeObject): KubeObject;
  /** The stored objects themselves, not copies. */
  kept(type: ResourceType): KubeObject[];
  /** Removes the object immediately. */
  remove(type: ResourceType, object: KubeObject): void;
}

export interface MemoryKubeOptions {
  /** Deleted objects of these kinds stay Terminating until `remove` is called. */
  ending?: ResourceType[];
  now?: () => number;
  exec?: Kube['exec'];
  /** Throws if admission refuses to create this object. */
  admit?(object: KubeObject): void;
}

export function createMemoryKube({
  ending = [],
  now = () => 0,
  exec = nothingRuns,
  admit,
}: MemoryKubeOptions = {}): MemoryKube {
  const objects = new Map<string, KubeObject>();
  const writes: string[] = [];
  let version = 0;
  let uids = 0;
  const pathOf = (type: ResourceType, namespace: string | undefined, name: string) =>
    [type.group, type.plural, namespace ?? '', name].join('/');
  const time = () => new Date(now()).toISOString();

  function store(type: ResourceType, object: KubeObject, uid: string): KubeObject {
    version += 1;
    const metadata: ObjectMeta = { ...object.metadata, uid, resourceVersion: String(version) };
    const stored = { ...object, metadata };
    objects.set(pathOf(type, metadata.namespace, metadata.name), stored);
    return copyOf(stored);
  }
  /** Also avoids the uids of objects that were `put`. */
  const newUid = (): string => {
    const uid = `uid-${++uids}`;
    return [...objects.values()].some(({ metadata }) => metadata.uid === uid) ? newUid() : uid;
  };
  const add = (type: ResourceType, object: KubeObject): KubeObject => {
    const { creationTimestamp = time(), uid = newUid(), ...metadata } = object.metadata;
    return store(type, { ...object, metadata: { creationTimestamp, ...metadata } }, uid);
  };
  const find = (type: ResourceType, namespace: string | undefined, name: string): KubeObject | undefined =>
    objects.get(pathOf(type, namespace, name));
  const within = (type: ResourceType, namespace?: string): KubeObject[] => {
    const start = pathOf(type, namespace, '');
    const all = pathOf(type, undefined, '').slice(0, -1);
    const prefix = namespace === undefined ? all : start;
    const found: KubeObject[] = [];
    for (const [path, object] of objects) if (path.startsWith(prefix)) found.push(object);
    return found;
  };

  async function change(
    type: ResourceType,
    namespace: string | undefined,
    name: string,
    patch: object,
    signal?: AbortSignal,
  ): Promise<KubeObject> {
    signal?.throwIfAborted();
    const present = find(type, namespace, name);
    if (!present) throw new QuorateError('KUBE_REFUSED', `${name} not found`, { status: 404 });
    const { uid, resourceVersion, ...metadata } = (patch as Partial<KubeObject>).metadata ?? {};
    checkPreconditions(present, { uid, resourceVersion });
    writes.push(`patch ${type.kind} ${name}`);
    const patched = mergePatch(present, { ...patch, metadata }) as KubeObject;
    return store(type, patched, present.metadata.uid ?? '');
  }

  return {
    id: 'memory',
    writes,
    put: add,
    kept: (type) => within(type),
    remove: (type, { metadata }) => void objects.delete(pathOf(type, metadata.namespace, metadata.name)),
    async get(type, namespace, name, signal) {
      signal?.throwIfAborted();
      return copyOf(find(type, namespace, name));
    },
    async list(type, options = {}) {
      const wanted = Object.entries(options.labels ?? {});
      const items = within(type, options.namespace).filter(({ metadata: { labels = {} } }) =>
        wanted.every(
          ([label, value]) => value === (typeof value === 'string' ? labels[label] : label in labels),
        ),
      );
      const fields = Object.entries(options.fields ?? {});
      const chosen = items.filter((item) =>
        fields.every(
          ([path, value]) =>
            path.split('.').reduce((part: unknown, field) => Object(part)[field], item) === value,
        ),
      );
      return {
        items: options.keep?.([], copyOf(chosen)) ?? copyOf(chosen),
        resourceVersion: String(version),
      };
    },
    async create(type, object, signal) {
      signal?.throwIfAborted();
      const { namespace, name } = object.metadata;
      admit?.(object);
      if (find(type, namespace, name)) throw new QuorateError('KUBE_EXISTS', name);
      writes.push(`create ${type.kind} ${name}`);
      return add(type, copyOf(object));
    },
    dryRunCreate: async (_type, object) => admit?.(object),
    async apply(type, object, signal) {
      signal?.throwIfAborted();
      const { namespace, name } = object.metadata;
      writes.push(`apply ${type.kind} ${name}`);
      const present = find(type, namespace, name);
      const applied = copyOf(object);
      return present ? store(type, applied, present.metadata.uid ?? '') : add(type, applied);
    },
    patch: change,
    patchStatus: change,
    async delete(type, namespace, name, preconditions, signal) {
      signal?.throwIfAborted();
      const present = find(type, namespace, name);
      if (!present) return 'gone';
      checkPreconditions(present, preconditions);
      writes.push(`delete ${type.kind} ${name}`);
      const isEnding = !preconditions.force && ending.some(({ plural }) => plural === type.plural);
      if (isEnding) present.metadata.deletionTimestamp ??= time();
      else objects.delete(pathOf(type, namespace, name));
      return 'deleted';
    },
    exec,
    async close() {},
  };
}

/** Of plain JSON. `structuredClone` would copy every start script, and take a tenth of a simulation's time. */
function copyOf<Json>(json: Json): Json {
  if (typeof json !== 'object' || json === null) return json;
  if (Array.isArray(json)) return json.map(copyOf) as Json;
  const copy = { ...json };
  for (const field in copy) if (typeof copy[field] === 'object') copy[field] = copyOf(copy[field]);
  return copy;
}

const nothingRuns: Kube['exec'] = async ({ name }) => {
  throw new QuorateError('KUBE_REFUSED', `nothing runs in pod ${name}`);
};

function checkPreconditions(
  present: KubeObject,
  wanted: { uid?: string | undefined; resourceVersion?: string | undefined },
): void {
  const { uid, resourceVersion } = present.metadata;
  const isOther = wanted.uid !== undefined && wanted.uid !== uid;
  const isChanged = wanted.resourceVersion !== undefined && wanted.resourceVersion !== resourceVersion;
  if (isOther || isChanged) throw new QuorateError('KUBE_CONFLICT', present.metadata.name);
}
