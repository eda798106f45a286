import { isRestartDue, isRestartDueForRotation } from '../commands/restart.ts';
import type { PodFact, PvcFact } from '../facts/facts.ts';
import { templateOf } from '../member-template.ts';
import { isAddressAwaited } from '../network/external-services.ts';
import { isAsAsked, partsAsked, pvcMadeFor, pvcSizeOf } from '../objects/made-with.ts';
import type { Template } from '../rules.ts';
import { amountOf } from '../spec/quantity.ts';
import { commandAnnotations } from '../state/commands.ts';
import { pvcOfPod, type World } from '../world.ts';

/**
 * Compares a member's pod and PVC with the spec, and names the fields that differ. The pod records a digest of each part of the spec
 * that it was created with (`madeWith`), and the PVC one of its own spec (`madeFor`). Pure.
 */

/**
 * The paths of the outdated fields, such as `spec.pod.resources`. A requested restart counts as one. If the pod has lost its record,
 * only that request, the image and the config are compared.
 */
export function differingFields(world: World, pod: PodFact): string[] {
  const template = templateOf(world, pod);
  const { paths } = template;
  const found: string[] = [];
  if (isRestartDue(world, pod)) found.push(commandAnnotations.restartAt);
  if (isRestartDueForRotation(world, pod)) found.push(commandAnnotations.rotate);
  if (pod.image !== template.imageOf(pod.version)) found.push(paths.image);
  const { config } = template;
  if (config && pod.config !== config.text) found.push(config.path);
  if (pod.madeWith === null) return found;
  const { parts, env, containers = [] } = pod.madeWith;
  const wanted = partsAsked(template);
  const isAwaited = (path: string): boolean =>
    isAddressAwaited(template, path) || template.awaitedSettings?.includes(path) === true;
  for (const path of new Set([...Object.keys(wanted), ...Object.keys(parts).sort()]))
    if (parts[path] !== wanted[path] && !isAwaited(path)) found.push(path);
  if (!isAsAsked(env, template.pod.env ?? [])) found.push(paths.variables);
  for (const field of ['sidecars', 'initContainers'] as const) {
    const isChanged = template.pod[field]?.some(
      (asked) => !isAsAsked(containers.find(({ name }) => name === asked.name)?.env, asked.env ?? []),
    );
    if (isChanged && !found.includes(`spec.pod.${field}`)) found.push(`spec.pod.${field}`);
  }
  const claim = pvcOfPod(world, pod);
  const isOfOtherPvc = claim ? !matchesSpec(claim, template) : template.claim !== undefined;
  if (isOfOtherPvc) found.push(paths.claim);
  return found;
}

/**
 * A path of `differingFields` as messages name it. A member's config file also has what Quorate derives from other fields, such as
 * TLS. So it is called `spec.config` only if that field differs from the last one that worked.
 */
export function shownField({ resource, rollout }: World, path: string): string {
  if (path !== 'spec.config' || !resource.rollout) return path;
  return rollout && 'config' in rollout.trial.fields ? path : 'the generated configuration';
}

/**
 * Whether the PVC is as the spec asks. It may be larger than requested, since it cannot shrink. One without a record counts as
 * matching.
 */
function matchesSpec({ madeFor, size, storageClass }: PvcFact, template: Template): boolean {
  if (madeFor === null) return true;
  const has = amountOf(size ?? '');
  const wanted = amountOf(pvcSizeOf(template) ?? '');
  const { storageClassName = storageClass, ...rest } = template.claim ?? {};
  // It makes no difference whether the spec names the class that the PVC has.
  const equivalentSpecs =
    template.claim && storageClass !== null && storageClassName === storageClass
      ? [rest, { ...rest, storageClassName }]
      : [template.claim];
  const isMadeFor = equivalentSpecs.some((claim) => madeFor === pvcMadeFor({ ...template, claim }));
  return isMadeFor && (has === undefined || wanted === undefined || has >= wanted);
}
