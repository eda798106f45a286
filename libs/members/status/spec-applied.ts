import type { Condition } from '../../reconciler/contract.ts';
import { keepsPassword } from '../auth/password.ts';
import { mountingBackup } from '../backup/mounted.ts';
import { memberNumber } from '../names.ts';
import { externalPath, whyNotExposed } from '../network/external-services.ts';
import { pvcSizeOf } from '../objects/made-with.ts';
import { lacksOnlyState } from '../rollout/config-reload.ts';
import { differingFields, shownField } from '../rollout/differences.ts';
import { clientGraceOf } from '../situations/tls.ts';
import { viewsOf } from '../storage/extra-volumes/view.ts';
import { bytesOf } from '../storage/size.ts';
import type { World } from '../world.ts';

/**
 * The condition SpecApplied says whether the members run as the spec asks. Pure.
 *
 * If pods are outdated, it lists them with the spec fields that differ. Otherwise it reports the first change that is still under
 * way: a growing volume, a restart that releases a volume, or a change of password or TLS. compose.ts may correct it.
 */

/** `advice` says what Quorate does, or the user can do, about outdated pods. `unused` are the spec fields that have no effect. */
export function specApplied(world: World, advice: string, unused: string[] = []): Condition {
  const podsByOutdatedField = new Map<string, string[]>();
  const whyUnexposed = new Set<string>();
  const behind: string[] = [];
  for (const pod of world.pods.filter(({ deleting }) => !deleting)) {
    const number = memberNumber(world.cluster.name, pod.name) ?? 0;
    const why = whyNotExposed(world, number);
    if (why) whyUnexposed.add(why);
    // The user has edited no setting then, so the message must not name `spec.config`.
    const isBehind = lacksOnlyState(world, pod);
    if (isBehind) behind.push(pod.name);
    const fields = differingFields(world, pod).filter(
      (path) => !isBehind || path !== world.template.config?.path,
    );
    for (const path of new Set([...fields, ...(why ? [externalPath] : [])]))
      podsByOutdatedField.set(path, [...(podsByOutdatedField.get(path) ?? []), pod.name]);
  }
  const type = 'SpecApplied';
  const unusedNotes = unused.map((path) => `${path} is accepted for compatibility and has no effect.`);
  const growing = viewsOf(world).flatMap(unexpanded);
  if (podsByOutdatedField.size === 0 && growing.length > 0)
    return { type, status: 'False', reason: 'VolumesGrowing', message: growing.join(', ') };
  const mounting = mountingBackup(world);
  if (podsByOutdatedField.size === 0 && mounting.length > 0) {
    const message = `${mounting.join(', ')} must restart once, to release the backup's PVC`;
    return { type, status: 'False', reason: 'PodsOlder', message };
  }
  const movingLog = world.pods
    .filter(({ leavesLog, deleting }) => leavesLog && !deleting)
    .map(({ name }) => name);
  if (podsByOutdatedField.size === 0 && movingLog.length > 0) {
    const message = `${movingLog.join(', ')} must restart once more, to release the log volume`;
    return { type, status: 'False', reason: 'PodsOlder', message };
  }
  const access = podsByOutdatedField.size === 0 && accessUnapplied(world);
  if (access) return { type, status: 'False', ...access };
  const pending = podsByOutdatedField.size === 0 && world.rules.extraEndpoints?.whyPending(world);
  if (pending) return { type, status: 'False', reason: 'ListenerPending', message: pending };
  if (podsByOutdatedField.size === 0 && behind.length > 0) {
    const message = `${behind.join(', ')} must still reload the configuration, which needs no restart`;
    return { type, status: 'False', reason: 'PodsOlder', message };
  }
  if (podsByOutdatedField.size === 0) {
    const message = ['all members match the spec.', ...unusedNotes].join(' ').replace(/\.$/, '');
    return { type, status: 'True', reason: 'AsAsked', message };
  }
  const names = [...new Set([...podsByOutdatedField.values()].flat())].sort();
  const paths = [...podsByOutdatedField.keys()].sort();
  const shown = paths.map((path) => shownField(world, path)).sort();
  const changed = `${shown.join(', ')}: changed since ${names.join(', ')} ${names.length === 1 ? 'was' : 'were'} created.`;
  const { claim } = world.template.paths;
  const how = [
    ...(paths.some((path) => path !== claim) ? [advice] : []),
    ...[...whyUnexposed].map((why) => `External access is pending: ${why}.`),
    ...(paths.includes(claim) ? [`Except for a larger size, ${claim} applies only to new PVCs.`] : []),
  ];
  const message = [changed, ...how, ...unusedNotes].join(' ').replace(/\.$/, '');
  return { type, status: 'False', reason: 'PodsOlder', message };
}

/** Describes the PVCs that are smaller than requested. A data PVC whose expansion is refused shows in `differingFields` instead. */
const unexpanded = ({ claims, template }: World): string[] =>
  claims.flatMap(({ name, size, growing, volume }) => {
    if (growing) return `PVC ${name} has ${growing.capacity} of ${size}`;
    const wanted = pvcSizeOf(template);
    return volume && bytesOf(size) < bytesOf(wanted) ? `PVC ${name} has ${size} of ${wanted}` : [];
  });

/**
 * A change of password or TLS that is not complete. The pods match the template, but that may still admit other clients than the
 * spec does.
 */
function accessUnapplied(world: World): Pick<Condition, 'reason' | 'message'> | undefined {
  const { spec, template, rules, pods } = world;
  if (keepsPassword(world)) {
    const message = `${rules.authField} was removed, but a password cannot be disabled, and is still required. Put the field back`;
    return { reason: 'PasswordKept', message };
  }
  if (world.notes?.rotation)
    return { reason: 'Rotating', message: 'the new credentials have not replaced the old ones yet' };
  const password = world.facts.password?.ok ? world.facts.password.value : undefined;
  if (password?.isOutdated || password?.other)
    return { reason: 'PasswordChanging', message: 'the new password has not replaced the old one yet' };
  // See `withClientPassword`: the members ask clients for the password only once its Secret has it.
  if (template.password?.members === 'only' && rules.template(spec).password?.members === true)
    return { reason: 'PasswordChanging', message: 'the members do not ask clients for the password yet' };
  // An engine that migrates to TLS in stages sets the key `issuesFor`, even if to `undefined`. Any other may stay in any TLS mode.
  if (pods.length === 0 || !('issuesFor' in template)) return undefined;
  const message = spec.tls && !template.tls ? 'the members do not use TLS yet' : clientGraceOf(world);
  return message === undefined ? undefined : { reason: 'TlsTurning', message };
}
