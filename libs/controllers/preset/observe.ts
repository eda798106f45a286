import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { ResourceDefinition } from '../../kube/definition.ts';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { type Schema, structuralSchemaOf } from '../../kube/schema.ts';
import { answer } from '../../members/facts/answer.ts';
import { readAs } from '../../members/state/annotation.ts';
import { stateAnnotation } from '../../members/state/stored.ts';
import { labelsOf, type ObserveContext } from '../../reconciler/contract.ts';
import { exceededLimit } from '../../reconciler/spec-limits.ts';
import { beyond, leavesOf, valueAt } from './fields.ts';
import { type PresetFact, type Taken, taken, takenAnnotation, type Unusable } from './plan.ts';
import { type PresetSpec, presetSpec, presetType } from './resource.ts';

/** `undefined` if the cluster needs no Preset. None is read then. */
export async function observePreset(
  definition: ResourceDefinition,
  { key, kube, resource, signal }: ObserveContext,
): Promise<PresetFact | undefined> {
  const name = valueAt(resource, ['spec', 'preset']);
  if (!resource || resource.metadata.deletionTimestamp || typeof name !== 'string') return undefined;
  const { uid = '', resourceVersion = '', annotations } = resource.metadata;
  const before = readAs(taken, annotations?.[takenAnnotation] ?? '');
  const spec = definition.spec.safeParse(resource['spec']);
  if (!spec.success || (before?.name === name && beyond(before.limits, spec.data).length === 0))
    return undefined;
  const found = await answer(async () => {
    const preset = await kube.get(presetType, key.namespace, name, signal);
    return preset ? readPreset(preset, [definition]) : { problem: `is not in namespace ${key.namespace}` };
  });
  const fact = {
    name,
    uid,
    resourceVersion,
    taken: before,
    own: ownFields(definition, resource, before),
    found,
  };
  if (annotations?.[stateAnnotation] !== undefined) return { ...fact, hasBegun: true };
  const hasClaims = await answer(async () => {
    const mine = { namespace: key.namespace, labels: labelsOf(key), signal };
    const { items } = await kube.list(resourceTypes.claim, mine);
    return items.some(({ metadata }) => !metadata.deletionTimestamp);
  });
  return { ...fact, hasClaims };
}

/** Whether the spec names a Preset whose values it does not have yet. */
export function awaitsPreset(resource: KubeObject): boolean {
  const name = valueAt(resource, ['spec', 'preset']);
  return (
    name !== undefined && name !== readAs(taken, resource.metadata.annotations?.[takenAnnotation] ?? '')?.name
  );
}

/** The Preset's spec, or why no cluster of these kinds can use it. */
export function readPreset(
  preset: KubeObject,
  definitions: readonly ResourceDefinition[],
): PresetSpec | Unusable {
  const unfit = exceededLimit(preset['spec']);
  const { data: spec, error } = presetSpec.safeParse(preset['spec']);
  if (unfit || !spec) return { problem: `is invalid: ${unfit ?? error?.issues.map(issueText).join('; ')}` };
  const definition = definitions.find(({ kind }) => kind === spec.kind);
  if (!definition)
    return { problem: `is for ${spec.kind}, not for ${definitions.map(({ kind }) => kind).join(' or ')}` };

  const schema = structuralSchemaOf(definition.spec);
  const named = [
    ...leavesOf(spec.values).map(([path]) => path),
    ...Object.keys(spec.limits).map((field) => field.split('.')),
  ];
  const unknown = named.filter((path) => !isField(schema, path) || path[0] === 'preset');
  const whole = Object.keys(spec.limits).filter((field) => {
    const { type } = along(schema, field.split('.')).at(field.split('.').length) ?? {};
    return type === 'object' || type === 'array';
  });
  // A cluster can still supply missing fields and resolve conflicts between fields.
  const wrong = (definition.spec.safeParse(spec.values).error?.issues ?? []).filter(
    ({ code, path }) => code !== 'custom' && valueAt(spec.values, path.map(String)) !== undefined,
  );
  const problems = [
    ...unknown.map((path) => `${path.join('.')}: a ${spec.kind} has no such field`),
    ...whole.map((field) => `${field}: only scalar fields can be limited`),
    ...wrong.map(issueText),
  ];
  return problems.length > 0 ? { problem: `is invalid: ${problems.join('; ')}` } : spec;
}

const issueText = ({ path, message }: z.core.$ZodIssue): string => `${path.join('.')}: ${message}`;

/** The schema itself, and that of each part of the path, as far as it names them. */
function along(schema: Schema, [name, ...rest]: string[]): Schema[] {
  const inner = name === undefined ? undefined : (valueAt(schema.properties, [name]) as Schema | undefined);
  return [schema, ...(inner ? along(inner, rest) : [])];
}

function isField(schema: Schema, path: string[]): boolean {
  const schemas = along(schema, path);
  const last = schemas.at(-1);
  const takesAny = last?.additionalProperties || last?.['x-kubernetes-preserve-unknown-fields'];
  return schemas.length > path.length || Boolean(takesAny);
}

const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';

/** Whether a `kubectl apply`, on the client's side or on the server's, has recorded writing this field of the spec. */
export function appliedFieldsOf({ metadata }: KubeObject): (path: string[]) => boolean {
  const { annotations, managedFields = [] } = metadata;
  const applied = readAs(z.unknown(), annotations?.[lastApplied] ?? '');
  const appliedOnServer = managedFields.filter((entry) => valueAt(entry, ['operation']) === 'Apply');
  return (path) => {
    const managed = ['fieldsV1', ...['spec', ...path].map((name) => `f:${name}`)];
    return (
      valueAt(applied, ['spec', ...path]) !== undefined ||
      appliedOnServer.some((entry) => valueAt(entry, managed) !== undefined)
    );
  };
}

/**
 * The API server fills in defaults without marking them. A field counts as user-set if it differs from the earlier
 * Preset's value, or else from the default, or if an apply recorded writing it.
 */
function ownFields({ spec }: ResourceDefinition, resource: KubeObject, before: Taken | null): string[] {
  const schema = structuralSchemaOf(spec);
  const isApplied = appliedFieldsOf(resource);
  const isOwn = ([path, value]: [string[], unknown]) => {
    if (isApplied(path)) return true;
    const given = valueAt(before?.given, path);
    if (given !== undefined) return !isDeepStrictEqual(given, value);
    const defaults = along(schema, path).map((each, depth) => valueAt(each.default, path.slice(depth)));
    return !defaults.some((each) => isDeepStrictEqual(each, value));
  };
  return leavesOf(resource['spec'])
    .filter(isOwn)
    .map(([path]) => path.join('.'));
}
