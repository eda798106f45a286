import { recordState } from '../objects/record-state.ts';
import { commandAnnotations } from '../state/commands.ts';
import { isOpen, type StoredState } from '../state/stored.ts';
import type { CaRotation, CaStage } from '../state/tls.ts';
import type { RotateCa } from '../steps/actions/ca-rotation.ts';
import { sharedStep } from '../steps/builder.ts';
import type { Choice, Decided, World } from '../world.ts';
import { certificateIn, isRestartDueForCa } from './certificates.ts';
import { hasOwnCertificate, ownCertificate } from './files.ts';
import { issueArgsOf } from './issuing.ts';
import { clientGraceMs } from './modes.ts';

/**
 * Replaces the cluster's own CA while TLS stays on. The request is `notes.caRotation`, which the annotation `quorate.io/rotate-ca`
 * becomes. Each stage changes the members' Secret, and restarts every member:
 *
 * 1. Trusting: `ca.crt` gets a new CA beside the old one.
 * 2. Reissuing: the new CA signs the members' certificate, and those of clients.
 * 3. Dropping: the old CA leaves `ca.crt`.
 *
 * Invariant: all members and clients are in adjacent stages, which trust each other. So a stage begins only after every pod is newer
 * than the stage before, and applications have had time to read their Secrets. Members that could reload restart too, because no
 * database tells which CAs it has loaded. Pure.
 */

const reason = 'CaRotating';

const descriptions: Record<CaStage, string> = {
  Trusting: 'trusting a new CA beside the old one',
  Reissuing: 'issuing certificates from the new CA',
  Dropping: 'dropping the old CA',
};

/** Why there is no CA that Quorate could replace. */
function whyNotRotated(world: World): string | undefined {
  if (world.resource.issuer) return 'the certificate comes from spec.tls.issuerRef or spec.tls.secret';
  return world.spec.tls && hasOwnCertificate(world) ? undefined : 'the members do not use spec.tls';
}

/** Only on an idle cluster, so all members are ready. */
export function caRotation(world: World, [, idle]: Choice): Choice | undefined {
  const { notes } = world;
  const decided = notes && isOpen(notes) ? decide(world, notes) : undefined;
  return decided && [reason, idle.withUpkeep?.(decided) ?? decided];
}

function decide(world: World, { caRotation: rotation, ...others }: StoredState): Decided | undefined {
  const { resource, cluster, pods, nowMs, facts } = world;
  const asked = resource.commands?.rotateCa;
  if (!rotation && asked === undefined) return undefined;
  const taken = { [commandAnnotations.rotateCa]: null };
  function record(next: CaRotation | undefined, message: string, annotations?: typeof taken): Decided {
    const step = recordState(world, { ...others, ...(next && { caRotation: next }) }, message, annotations);
    return { message, steps: [step], requeueAfterMs: 100 };
  }

  const obstacle = whyNotRotated(world);
  if (obstacle) return record(undefined, `the CA is not rotated: ${obstacle}`, taken);
  // A request during a rotation waits for its end, because the new CA may have leaked too.
  if (!rotation) return record(asked === 'now' ? { isImmediate: true } : {}, 'a new CA was requested', taken);

  const { stage, sinceMs: _sinceMs, loadedAtMs, ...request } = rotation;
  function begin(next: CaStage): Decided {
    const why = `CA rotation: ${descriptions[next]}`;
    const args: RotateCa = { ...issueArgsOf(world), stage: next };
    // A pod's creation time has whole seconds.
    const begun = record({ ...request, stage: next, sinceMs: nowMs - (nowMs % 1000) }, why);
    const step = sharedStep('rotateCa', { subject: args.certificate.name, why, args });
    return { ...begun, steps: [step, ...(begun.steps ?? [])] };
  }

  const certificate = certificateIn(world, ownCertificate(cluster.name));
  if (!certificate) return undefined;
  // The Secrets may have been replaced meanwhile, as after an undone deletion.
  if (!stage || (stage === 'Trusting' && !certificate.hasOtherCa)) return begin('Trusting');
  // The rolling update is held up, and reports why.
  if (pods.some((pod) => isRestartDueForCa(world, pod))) return undefined;
  if (stage === 'Dropping') return record(undefined, 'CA rotation: no member trusts the old CA any more');

  const waiting = `CA rotation: ${descriptions[stage]}; waiting for applications to reload their Secrets`;
  if (!facts.binding?.ok || facts.binding.value?.state === 'outdated')
    return { message: waiting, requeueAfterMs: 1000 };
  if (!request.isImmediate) {
    if (loadedAtMs === undefined) return record({ ...rotation, loadedAtMs: nowMs }, waiting);
    const dueAtMs = loadedAtMs + clientGraceMs(world);
    if (nowMs < dueAtMs) return { message: waiting, requeueAfterMs: 5000, dueAtMs };
  }
  return begin(stage === 'Trusting' ? 'Reissuing' : 'Dropping');
}
