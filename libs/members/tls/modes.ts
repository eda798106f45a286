import { durationMs } from '../spec/duration.ts';
import type { MemberTls } from '../state/tls.ts';
import type { World } from '../world.ts';
import { migrateTls, type TlsMigration } from './migration.ts';

/**
 * Turns TLS on or off in a running cluster, for the engines that use these four modes:
 *
 * 0. Plaintext only.
 * 1. Members also accept TLS.
 * 2. Members use TLS between each other, and clients are directed to it. Plaintext is still accepted.
 * 3. TLS only.
 *
 * migration.ts moves the members one mode at a time, each in one rolling update. Modes 0 and 3 reject some clients, so they also wait
 * until applications have had time to read the new binding Secret.
 */

const onlyPlaintext = 0;
const acceptsTls = 1;
const prefersTls = 2;
export const onlyTls = 3;

/** The mode in which a cluster with `spec.tls` stays. */
export const lastModeOf = ({ spec }: Pick<World, 'spec'>): number =>
  spec.tls?.allowPlaintext ? prefersTls : onlyTls;

/** The mode of a pod, from the TLS settings that it records. */
export function modeOf({ members, clients }: MemberTls = {}): number {
  if (!members) return onlyPlaintext;
  if (members.isOnly) return onlyTls;
  return clients ? prefersTls : acceptsTls;
}

export const modesOf = ({ pods }: Pick<World, 'pods'>): number[] => pods.map(({ tls }) => modeOf(tls));

/** The TLS settings of any mode but 0. */
export const tlsIn = (
  mode: number,
  { files, trusts }: Pick<TlsMigration, 'files' | 'trusts'>,
): MemberTls => ({
  members: { files, isOnly: mode === onlyTls, trusts },
  ...(mode > acceptsTls && { clients: { files, own: files, isChecked: false, trusts } }),
});

/** Advances the template's TLS mode as far as is safe now. `present`: the modes in use. */
export function withTlsMode<Where extends World>(
  world: Where,
  present: number[] = modesOf(world),
  last: number = lastModeOf(world),
): Where {
  const { spec, template } = world;
  const isAsked = spec.tls !== undefined;
  const migration = migrateTls(world, isAsked, last, present);
  const mode = modeInTime(world, migration.mode);
  const { files, issuesFor } = migration;
  if (mode === onlyPlaintext) return { ...world, template: { ...template, issuesFor } };
  // `trusts` identifies the certificate in the pod's settings, so that a new one restarts the pod. It is left empty while TLS is being
  // turned off: a new certificate needs no restart then, and with no pod the certificate is not read.
  const trusts = isAsked ? migration.trusts : '';
  const fromMs = isAsked ? migration.fromMs : undefined;
  const tls = tlsIn(mode, { files, trusts });
  const settings = { ...template.settings, 'spec.tls': tls };
  return { ...world, template: { ...template, issuesFor, tls: { ...tls, fromMs }, settings } };
}

/** The kubelet may take this long to update the files of a mounted Secret, in milliseconds. */
const defaultGraceMs = 2 * 60_000;

export const clientGraceMs = ({ spec }: Pick<World, 'spec'>): number =>
  durationMs(String(spec.tls?.clientGracePeriod)) ?? defaultGraceMs;

/**
 * Whether applications know how to connect: the binding Secret is current, and has been for `spec.tls.clientGracePeriod`. Until then,
 * members also accept the old way.
 */
export function isKnown({ facts: { binding }, spec, pods, nowMs }: World): boolean {
  if (!binding?.ok) return false;
  const { state, hasTls = false, changedAtMs = 0, portChangedAtMs = 0 } = binding.value ?? {};
  const graceMs = clientGraceMs({ spec });
  if (nowMs - changedAtMs < graceMs) return false;
  if (pods.length > 0)
    return nowMs - portChangedAtMs >= graceMs && state !== 'outdated' && state !== 'missing';
  // The Secret is not updated while all members are down, so its content counts. Waiting for an update would start the members in a
  // mode that admits plaintext clients.
  return state === 'missing' || state === 'foreign' || hasTls === (spec.tls !== undefined);
}

/**
 * Returns `next`, or the mode beside it while `next` would reject applications that lack the new connection details. That also holds
 * when all members restart. There is no wait if the cluster has not formed, or if a member is in that mode already.
 */
export function modeInTime(world: World, next: number): number {
  const { notes, facts } = world;
  const present = modesOf(world);
  const rejectsSomeClients = next === onlyPlaintext || next === onlyTls;
  if (!rejectsSomeClients || !notes?.formed || present.includes(next) || isKnown(world)) return next;
  if (next === onlyTls) return prefersTls;
  // Most clusters never used TLS, and must not get it here. Any pod at this point has TLS. Without pods, the binding Secret tells.
  const { hasTls, changedAtMs } = (facts.binding?.ok && facts.binding.value) || {};
  const hasUsedTls = present.length > 0 || hasTls || changedAtMs !== undefined;
  return hasUsedTls ? acceptsTls : onlyPlaintext;
}

/** The URI option has no effect without TLS. Leaving it out keeps the plans of clusters that never had TLS unchanged. */
export function withoutUnusedTlsOption<Where extends World>(world: Where): Where {
  const { tlsOption: _, ...template } = world.template;
  return template.tls || world.pods.some(({ tls }) => tls) ? world : { ...world, template };
}
