import type { KubeObject } from '../kube/object.ts';

/**
 * The objects of one resource, listed in `<namespace>/<name>` order like the real API. Unchanged parts are not sorted
 * again, and listing one namespace does not scan the others, because each of many clusters lists its own objects.
 */
export interface Table {
  get(namespace: string | undefined, name: string): KubeObject | undefined;
  set(object: KubeObject): void;
  delete(namespace: string | undefined, name: string): void;
  /** The objects of one namespace, or all of them. */
  list(namespace?: string): KubeObject[];
}

interface Bucket {
  objects: Map<string, KubeObject>;
  sorted: KubeObject[] | undefined;
}

export function createTable(): Table {
  const buckets = new Map<string, Bucket>();

  const sortedOf = (namespace: string): KubeObject[] => {
    const bucket = buckets.get(namespace);
    if (bucket === undefined) return [];
    bucket.sorted ??= [...bucket.objects.values()].sort((one, other) =>
      one.metadata.name < other.metadata.name ? -1 : 1,
    );
    return bucket.sorted;
  };

  return {
    get: (namespace = '', name) => buckets.get(namespace)?.objects.get(name),
    set(object) {
      const { namespace = '', name } = object.metadata;
      const bucket = buckets.get(namespace) ?? { objects: new Map(), sorted: undefined };
      buckets.set(namespace, bucket);
      bucket.objects.set(name, object);
      bucket.sorted = undefined;
    },
    delete(namespace = '', name) {
      const bucket = buckets.get(namespace);
      if (bucket === undefined) return;
      bucket.objects.delete(name);
      bucket.sorted = undefined;
      if (bucket.objects.size === 0) buckets.delete(namespace);
    },
    list(namespace) {
      if (namespace !== undefined) return [...sortedOf(namespace)];
      // `-` sorts before `/`, so `a-b/x` comes before `a/x`.
      const namespaces = [...buckets.keys()].sort((one, other) => (`${one}/` < `${other}/` ? -1 : 1));
      return namespaces.flatMap(sortedOf);
    },
  };
}
