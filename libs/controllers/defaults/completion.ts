import { isDeepStrictEqual } from 'node:util';
import { currentObject } from '../../compat/objects.ts';
import { isError, isNotFound } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { isFields, patchBetween } from '../../kube/merge-patch.ts';
import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import { acceptedSpec, acceptedSpecAnnotation, parsed } from '../../reconciler/accepted-spec.ts';
import type { Completion } from '../../reconciler/completion.ts';
import type { ActContext, Engine, ObserveContext } from '../../reconciler/contract.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import { protectionsAnnotation } from '../../reconciler/protection.ts';
import { exceededLimit } from '../../reconciler/spec-limits.ts';
import { appliedFieldsOf, awaitsPreset } from '../preset/observe.ts';
import {
  choicesIn,
  defaultsAnnotation,
  fill,
  formatDefaults,
  ownFields,
  strictnessIn,
  valuesFor,
  withoutFilled,
} from './complete.ts';
import { type Inheritance, inheritanceOf, objectsOf } from './inherit.ts';

/** Completes a cluster's spec and its accepted spec together. So the write is no edit, and needs no approval. */

type Fields = Record<string, unknown>;

/** `undefined` if the resource is complete. */
export async function completionOf(
  database: Engine,
  context: ObserveContext,
): Promise<Completion | undefined> {
  const { resource } = context;
  if (!resource || resource.metadata.deletionTimestamp !== undefined) return undefined;
  const given = resource['spec'] ?? {};
  // A Preset's values go first.
  if (!isFields(given) || exceededLimit(given) || awaitsPreset(resource)) return undefined;
  const inherited = await inheritanceOf(database, resource, context);
  const { spec, annotations } = completeSpecs(database, resource, given, inherited);
  const present = resource.metadata.annotations ?? {};
  const changed = Object.entries(annotations).filter(([name, text]) => present[name] !== text);
  if (changed.length === 0 && isDeepStrictEqual(spec, given)) return undefined;

  const metadata = { ...resource.metadata, annotations: { ...present, ...annotations } };
  const complete = { ...resource, metadata, spec };
  async function write(acting: ActContext): Promise<KubeObject> {
    const { uid, resourceVersion } = metadata;
    const choices = annotations[protectionsAnnotation] ?? '';
    // First, because the annotation of the resource says that this is done.
    if (choices !== present[protectionsAnnotation]) await copyToObjects(uid, choices, acting);
    const patch = {
      metadata: { uid, resourceVersion, annotations: Object.fromEntries(changed) },
      spec: patchBetween(given as Fields, spec),
    };
    const { key, kube, signal } = acting;
    const stored = await kube.patch(
      resourceTypeOf(database.resource),
      key.namespace,
      key.name,
      patch,
      signal,
    );
    // A webhook or an outdated CRD may have dropped a field.
    return { ...currentObject(stored), spec };
  }
  return {
    resource: complete,
    async store(acting) {
      // The user has yet to correct the spec, and that may change what it needs.
      if (parsed(database, spec) === undefined) return complete;
      try {
        return await write(acting);
      } catch (error) {
        if (isError(error, 'KUBE_CONFLICT')) return 'moved';
        if (inherited.isRunning) return complete;
        throw error;
      }
    },
  };
}

/** Pure. */
function completeSpecs(
  database: Engine,
  resource: KubeObject,
  given: Fields,
  inherited: Inheritance,
): { spec: Fields; annotations: Record<string, string> } {
  const { protections = [] } = database.resource;
  const accepted = acceptedSpec(database, resource) as Fields | undefined;
  const isUnedited = isDeepStrictEqual(accepted, given);
  // Once a user has turned a protection on, only its waiver turns it off.
  const chosen = withoutFilled(accepted ?? given, inherited);
  const off = inherited.off.filter(
    (name) => !protections.some((each) => each.name === name && each.isOn(chosen)),
  );
  // A default value may have a relaxation, but not where the cluster has done without it.
  const strict = Object.entries(strictnessIn(protections, accepted ?? {})).filter(([, isStrict]) => isStrict);
  const defaults = {
    off,
    filled: { ...valuesFor(protections, Object.fromEntries(strict)), ...inherited.filled },
  };
  const version = versionFor(database, inherited, chosen);
  const { spec, filled } = fill(
    protections,
    ownFields(protections, given, inherited, appliedFieldsOf(resource)),
    defaults,
    version,
  );
  const inForce = !accepted || isUnedited ? spec : fill(protections, accepted, defaults, version).spec;
  return {
    spec,
    annotations: {
      [defaultsAnnotation]: formatDefaults(protections, { off, filled }),
      [protectionsAnnotation]: sortedJson(choicesIn(protections, inForce, off)),
      ...(accepted &&
        !isDeepStrictEqual(accepted, inForce) && { [acceptedSpecAnnotation]: sortedJson(inForce) }),
    },
  };
}

/** The version that the cluster has, or else the kind's default. `chosen` has the fields that the user set in the accepted spec. */
function versionFor({ resource }: Engine, inherited: Inheritance, chosen: Fields): string | undefined {
  const schema = (resource.spec as { shape?: Record<string, Engine['resource']['spec']> }).shape?.['version'];
  if (!resource.filledByQuorate?.includes('version') || !schema) return undefined;
  const { filled, version, isRunning } = inherited;
  const [first, second] = isRunning ? [filled['version'], version] : [version, filled['version']];
  const known = [chosen['version'], first, second].find((each) => each && schema.safeParse(each).success);
  return schema.safeParse(known).data as string | undefined;
}

/** New pods and PVCs get the annotation when they are created, see inherited-metadata.ts. */
async function copyToObjects(uid: string | undefined, choices: string, context: ActContext): Promise<void> {
  const { key, kube, signal } = context;
  const [pods, pvcs] = await objectsOf({ key, kube, signal, resource: undefined });
  const all = [
    ...pvcs.map((object) => [resourceTypes.claim, object] as const),
    ...pods.map((object) => [resourceTypes.pod, object] as const),
  ];
  for (const [type, object] of all) {
    const { metadata } = object;
    if (controllerOf(object)?.uid !== uid || metadata.annotations?.[protectionsAnnotation] === choices)
      continue;
    const patch = { metadata: { uid: metadata.uid, annotations: { [protectionsAnnotation]: choices } } };
    await kube.patch(type, key.namespace, metadata.name, patch, signal).catch((error: unknown) => {
      // Its replacement is created with the annotation.
      if (!isError(error, 'KUBE_CONFLICT') && !isNotFound(error)) throw error;
    });
  }
}
