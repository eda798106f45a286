import { isDeepStrictEqual } from 'node:util';
import type { PodFact } from '../facts/facts.ts';
import { servesIn } from '../health/serving.ts';
import { failingSidecars, isOnBadNode, works } from '../lifecycle/health.ts';
import { withWorkingImages } from '../lifecycle/images.ts';
import type { Rollout } from '../lifecycle/target.ts';
import { userAsked } from '../objects/security.ts';
import type { PodTrial } from '../state/rollout.ts';
import { type World, wantedNames } from '../world.ts';
import { canReloadConfig } from './config-reload.ts';
import { differingFields } from './differences.ts';

/**
 * Detects an edit of the pod spec that has not worked on all members yet, and describes it in `world.rollout`. Pure.
 *
 * 1. Compare the spec fields that shape a pod with those that last worked, which the annotation `quorate.io/rollout` stores.
 * 2. If they differ, build a second world from the spec with the old values. Pods can fall back to that.
 * 3. Sort the pods into those that lack the edit, those that have it, and those that have it and do not work yet.
 *
 * This file changes nothing. trial.ts runs the trial of the edit, and lifecycle/target.ts chooses the spec for each pod.
 */

type Fields = Record<string, unknown>;

/** The spec fields that shape a pod. A nested one has dots. */
const podFieldsOf = ({ rules }: World): string[] => [
  'pod',
  'monitoring',
  'image',
  'config',
  ...(rules.podFields ?? []),
];

const valueAt = (spec: Fields, field: string): unknown =>
  field.split('.').reduce<unknown>((value, key) => Object(value)[key], spec);

function withValueAt(spec: Fields, [key = '', ...rest]: string[], value: unknown): Fields {
  return { ...spec, [key]: rest.length > 0 ? withValueAt(Object(spec[key]), rest, value) : value };
}

/** The values of those fields as they are stored: JSON drops what is `undefined`. */
export const podFieldsIn = (world: World): Fields =>
  JSON.parse(
    JSON.stringify(
      Object.fromEntries(podFieldsOf(world).map((field) => [field, valueAt(world.spec, field)])),
    ),
  );

/**
 * Whether the pod was made from other values of the fields that shape a pod. A differing config counts only if `spec.config` was
 * edited and cannot be reloaded. The PVC never counts.
 */
export function hasOtherPodSpec(world: World, pod: PodFact, isConfigEdited = false): boolean {
  const { config, paths } = world.template;
  const fields = podFieldsOf(world);
  return differingFields(world, pod).some((path) =>
    path === config?.path
      ? isConfigEdited && !canReloadConfig(world, pod)
      : path !== paths.claim && fields.some((field) => `${path}.`.startsWith(`spec.${field}.`)),
  );
}

/** Steps 1 to 3. `worldFor` builds the world for another spec. Without a valid spec to fall back to, there is no trial. */
export function withRollout<Where extends World>(world: Where, worldFor: (spec: unknown) => World): Where {
  const { resource, rules, spec, pods } = world;
  const state = resource.rollout;
  if (!state) return world;
  const wanted = podFieldsIn(world);
  const edited = podFieldsOf(world).filter(
    (field) => !isDeepStrictEqual(wanted[field], state.working[field]),
  );
  if (edited.length === 0) return world;
  const workingSpec = edited.reduce<Fields>(
    (all, field) => withValueAt(all, field.split('.'), state.working[field]),
    spec,
  );
  if (!rules.resource.spec.safeParse(workingSpec).success) return world;
  const before = withWorkingImages(worldFor(workingSpec), world);
  const fields = Object.fromEntries(edited.map((field) => [field, wanted[field] ?? null]));
  const { restartAtMs } = resource.commands ?? {};
  // The recorded trial counts only for the same edit. A newly requested restart begins it again.
  const isOnTrial =
    isDeepStrictEqual(state.trial?.fields, fields) && state.trial?.restartAtMs === restartAtMs;
  const recorded = isOnTrial ? state.trial : undefined;
  const differsFrom = (where: World, pod: PodFact): boolean =>
    hasOtherPodSpec(where, pod, 'config' in fields);
  const outdated = pods.filter((pod) => differsFrom(world, pod));
  const updated = pods.filter((pod) => !outdated.includes(pod) && differsFrom(before, pod));
  // A sidecar that fails in a pod without the edit says nothing about the edit.
  const withOldSpec = pods.filter((pod) => !differsFrom(before, pod));
  const excused = [...new Set([...(recorded?.excused ?? []), ...failingSidecars(withOldSpec)])];
  const trial: PodTrial = { fields, members: [], ...(restartAtMs && { restartAtMs }), ...recorded, excused };
  const rollout: Rollout = {
    state: isDeepStrictEqual(runAsUsersOf(world), runAsUsersOf(before))
      ? state
      : { ...state, changesUser: true },
    trial,
    fallback: fallbackOf(world, before),
    outdated: outdated.map(({ name }) => name),
    updated: updated.map(({ name }) => name),
    unproven: updated.filter((pod) => !works(world, pod, excused) && !isOnBadNode(world, pod)),
    away: wantedNames(world).filter((name) => !pods.some((pod) => pod.name === name && servesIn(world, pod))),
  };
  return { ...world, rollout };
}

/** The `runAsUser` of the cluster and of each group. After an edit of it, a volume may have files of another user. */
const runAsUsersOf = ({ template }: World): unknown[] =>
  [template, ...Object.values(template.groups?.own ?? {})].map(({ pod = {} }) => {
    const { runAsUser } = { ...pod.securityContext, ...pod.containerSecurityContext };
    return runAsUser ?? userAsked(pod);
  });

/**
 * What `fallenBack` lays over a world to undo the edit. It has only the parts of the template that differ, because a situation may
 * change other parts for one member.
 */
function fallbackOf({ rules, template, wantedVersion }: World, before: World): Rollout['fallback'] {
  const { imageOf, groups, config } = before.template;
  // A config that members reload online is not rolled back here, see situations/config-rollback.ts.
  const isReloaded = rules.takes?.(template.config?.text ?? '', config?.text ?? '');
  // The edit only spells out the image that has worked, so a pod without the edit needs no version check.
  const isSameImage = rules.template(before.spec).imageOf(before.template.version) === template.fullImage;
  const parts = [
    'pod',
    'monitoring',
    'users',
    'settings',
    'ports',
    'companion',
    'volumes',
    'version',
    ...(isSameImage ? (['fullImage'] as const) : []),
    ...(isReloaded ? [] : (['config'] as const)),
  ] as const;
  const differing = parts.filter((part) => !isDeepStrictEqual(template[part], before.template[part]));
  const overridesByGroup = Object.entries(template.groups?.own ?? {}).map(([group, overrides]) => {
    // A group that the old spec lacks gets the old pod spec, plus the fields that set the group apart, such as its zone.
    const apart = Object.entries(overrides.pod ?? {}).filter(
      ([field, value]) => !isDeepStrictEqual(value, Object(template.pod)[field]),
    );
    const { pod = before.template.pod } = groups?.own[group] ?? {
      pod: { ...before.template.pod, ...Object.fromEntries(apart) },
    };
    return [group, { ...overrides, pod }];
  });
  return {
    spec: before.spec,
    ...(before.wantedVersion !== wantedVersion && { wantedVersion: before.wantedVersion }),
    template: {
      ...Object.fromEntries(differing.map((part) => [part, before.template[part]])),
      imageOf,
      ...(template.groups && { groups: { ...template.groups, own: Object.fromEntries(overridesByGroup) } }),
    },
  };
}
