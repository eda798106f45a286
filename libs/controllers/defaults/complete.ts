import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { mergePatch } from '../../kube/merge-patch.ts';
import type { KubeObject } from '../../kube/object.ts';
import { applies, isWaived } from '../../members/spec/protections.ts';
import { type ProtectionChoices, protectionChoices } from '../../members/state/protections.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import { type Protection, protectionsAnnotation } from '../../reconciler/protection.ts';
import { onlyAt, valueAt } from '../preset/fields.ts';

/**
 * Decides what an absent field means: the cluster keeps what it has, and a new cluster gets the safe value. Pure.
 *
 * 1. Remove the fields that Quorate has filled in and nobody has changed. What remains is what the user has said.
 * 2. For each protection that the user has neither asked for nor waived, fill in its field, or its waiver if the cluster lacks it.
 *
 * So a field of the user's always replaces one of Quorate's. The CRDs cannot have these defaults, because the API server also
 * applies a default to the stored resources of running clusters.
 */

export const defaultsAnnotation = 'quorate.io/defaults';

/** What an absent field means for one cluster. */
export interface ClusterDefaults {
  /** The protections that stay off until the spec asks for them. */
  off: string[];
  /** The values that Quorate has written, by field. */
  filled: Record<string, unknown>;
}

/** As the annotation has them. It names every protection, so that one of a later release is known to be missing. */
export const storedDefaults = z.object({ on: protectionChoices, filled: z.record(z.string(), z.unknown()) });

export const formatDefaults = (
  protections: readonly Protection[],
  { off, filled }: ClusterDefaults,
): string =>
  sortedJson({ on: Object.fromEntries(protections.map(({ name }) => [name, !off.includes(name)])), filled });

/** The annotations for a cluster that gets a copy of this one's spec. An override then replaces a field that Quorate has filled in. */
export const defaultsOf = ({ metadata: { annotations = {} } }: KubeObject): Record<string, string> =>
  Object.fromEntries(
    Object.entries(annotations).filter(([name]) =>
      [defaultsAnnotation, protectionsAnnotation].includes(name),
    ),
  );

type Fields = Record<string, unknown>;

const withField = (spec: Fields, field: string, value: unknown): Fields =>
  mergePatch(spec, onlyAt(field.split('.'), value)) as Fields;

const relaxationsOf = (protections: readonly Protection[]) =>
  protections.flatMap(({ field, relaxation }) => (relaxation ? [{ field, ...relaxation }] : []));

/** Step 1. */
export const withoutFilled = (spec: Fields, { filled }: Pick<ClusterDefaults, 'filled'>): Fields =>
  Object.entries(filled)
    .filter(([field, value]) => isDeepStrictEqual(valueAt(spec, field.split('.')), value))
    .reduce((rest, [field]) => withField(rest, field, null), spec);

/** Step 1 for the spec as a user has edited it. `isApplied`: the manifest has this field, so it is the user's, whatever its value. */
export function ownFields(
  protections: readonly Protection[],
  spec: Fields,
  { filled }: ClusterDefaults,
  isApplied: (path: string[]) => boolean,
): Fields {
  const left = Object.entries(filled).filter(([field]) => !isApplied(field.split('.')));
  const own = withoutFilled(spec, { filled: Object.fromEntries(left) });
  // An apply merges the manifest's value, such as `tls: {}`, into Quorate's, whose relaxation would stay.
  return relaxationsOf(protections).reduce((rest, { field, option }) => {
    const path = field.split('.');
    const isMerged = Object(filled[field])[option] && isApplied(path) && !isApplied([...path, option]);
    return isMerged && valueAt(rest, path) ? withField(rest, `${field}.${option}`, null) : rest;
  }, own);
}

/** Whether the spec leaves it open. */
export const isUnstated = (protection: Protection, spec: Fields): boolean =>
  applies(protection, spec) && !protection.isOn(spec) && !isWaived(protection, spec);

/** Step 2. `version` is `undefined` for a kind without one. A protection without a default value stays unstated. */
export function fill(
  protections: readonly Protection[],
  own: Fields,
  { off, filled: before }: ClusterDefaults,
  version: string | undefined,
): { spec: Fields; filled: Fields } {
  let spec = own;
  const filled: Fields = {};
  function set(field: string, value: unknown): void {
    if (value === undefined) return;
    spec = withField(spec, field, value);
    filled[field] = value;
  }
  if (spec['version'] === undefined) set('version', version);
  for (const protection of protections) {
    if (!isUnstated(protection, spec)) continue;
    const { name, field, waiver } = protection;
    // A waiver with the other value, such as `allowUnencrypted: false`, asks for the protection.
    if (off.includes(name) && spec[waiver.field] === undefined) set(waiver.field, waiver.value);
    // A default value may depend on other fields. An edit of those must not change it.
    else set(field, before[field] ?? protection.defaultValue(spec));
  }
  return { spec, filled };
}

/** For each protection of this spec that can be relaxed, whether it is not. */
export const strictnessIn = (protections: readonly Protection[], spec: Fields): ProtectionChoices =>
  Object.fromEntries(
    relaxationsOf(protections).flatMap(({ field, option, strictName }) => {
      const value = valueAt(spec, field.split('.'));
      return value === undefined ? [] : [[strictName, !Object(value)[option]]];
    }),
  );

/** The protections that a cluster with this complete spec has. One that does not apply counts as what it would be if it did. */
export const choicesIn = (
  protections: readonly Protection[],
  spec: Fields,
  off: string[],
): ProtectionChoices => ({
  ...Object.fromEntries(
    protections.map((each) => [
      each.name,
      each.isOn(spec) || !(isWaived(each, spec) || off.includes(each.name)),
    ]),
  ),
  ...strictnessIn(protections, spec),
});

/** The values that follow from those choices. The clients that need a relaxation must not be locked out, nor admitted. */
export const valuesFor = (protections: readonly Protection[], choices: ProtectionChoices = {}): Fields =>
  Object.fromEntries(
    relaxationsOf(protections)
      .filter(({ strictName }) => strictName in choices)
      .map(({ field, option, strictName }) => [field, choices[strictName] ? {} : { [option]: true }]),
  );

/** Those that the clients, the bucket or the source of another database may lack. */
const ofSurroundings = ['login', 'tls', 'backupEncryption', 'sourceTls'];

/** For a spec that describes an existing database: it says by name what that database does without. */
export function withWaiversOfSource({ protections = [] }: Engine['resource'], spec: Fields): Fields {
  const lacked = protections.filter((each) => ofSurroundings.includes(each.name) && isUnstated(each, spec));
  return { ...spec, ...Object.fromEntries(lacked.map(({ waiver }) => [waiver.field, waiver.value])) };
}
