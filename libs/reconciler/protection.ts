/** Something that keeps a cluster's data safe, such as TLS. A new cluster has it, unless its spec waives it by name. */
// The spec is not validated yet, and each kind has its own.
// biome-ignore lint/suspicious/noExplicitAny: see above
export interface Protection<Spec = any> {
  /** Its key in what Quorate stores. */
  name: string;
  /** What a cluster without it has, as the status names it, e.g. "no TLS". */
  risk: string;
  /** The field that turns it on, with dots. */
  field: string;
  /** The field of the spec that gives it up, with the value that does so. */
  waiver: { field: string; value: boolean; description: string };
  isOn(spec: Spec): boolean;
  /** Whether the spec gives it up in another way than by `waiver`. */
  isDeclined?(spec: Spec): boolean;
  /** The value of `field` in a new cluster. `undefined` if only the user can know it. */
  defaultValue(spec: Spec): unknown;
  /** Without it, every cluster of the kind can have the protection. */
  appliesTo?(spec: Spec): boolean;
  /** It does not apply with `persistence: false`. */
  needsPvcs?: true;
  /**
   * A boolean `option` within `field` that weakens the protection, and that a default value may set. `strictName` is the key, in what
   * Quorate stores, for a cluster without it.
   */
  relaxation?: { option: string; strictName: string };
  /** A new cluster gets the waiver, because the kind's manifests must work with clients that have no credentials. */
  isOffByDefault?: true;
  /** A running cluster cannot get it. */
  isFixed?: boolean;
}

/** On a resource, and on its pods and PVCs: the protections that the cluster has, as JSON. */
export const protectionsAnnotation = 'quorate.io/protections';
