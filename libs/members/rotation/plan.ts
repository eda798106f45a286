import type { Step } from '../../reconciler/contract.ts';
import { generatedSecretName, isGenerated, passwordSourceOf } from '../auth/generated-password.ts';
import { keyOf } from '../auth/user-password.ts';
import { isRestartDueForRotation } from '../commands/restart.ts';
import { metricsUserOf } from '../monitoring/source.ts';
import { recordState } from '../objects/record-state.ts';
import { mayRun } from '../precedence/in-force.ts';
import { durationMs } from '../spec/duration.ts';
import { commandAnnotations, rotationResultAnnotation } from '../state/commands.ts';
import type { Rotation, RotationStage } from '../state/rotation.ts';
import { isFollowing } from '../state/source.ts';
import { isOpen, type StoredState } from '../state/stored.ts';
import type { RotateCa } from '../steps/actions/ca-rotation.ts';
import type { RotatePasswords } from '../steps/actions/password-rotation.ts';
import { sharedStep } from '../steps/builder.ts';
import { certificateIn } from '../tls/certificates.ts';
import { ownCertificate } from '../tls/files.ts';
import { issueArgsOf } from '../tls/issuing.ts';
import { clientGraceMs } from '../tls/modes.ts';
import type { Choice, Decided, World } from '../world.ts';
import { nextRotationMs } from './schedule.ts';
import { hasOwnCa, notReplacedIn, passwordFactOf, replaceableIn } from './scope.ts';

/**
 * Replaces a cluster's credentials while it serves. A request becomes `notes.rotation`. The default user's password changes first,
 * like one from a changed Secret (situations/password.ts). Then come three stages. Each changes the Secrets, and restarts every member:
 *
 * 1. Trusting: members accept a new CA and a new members' password beside the old ones. The other users get new passwords.
 * 2. Switching: the new CA signs the certificates, and members and Quorate log in with the new password.
 * 3. Dropping: nothing old is accepted any more. The restarts end the sessions that were opened with it.
 *
 * Invariant: all members and clients are in adjacent stages, which accept each other. So a stage begins only after every pod is newer
 * than the stage before, and applications have had time to read their Secrets. Members that could reload restart too, because no
 * database tells which CAs it has loaded. Pure.
 */

/** How the result of a refused request begins. */
export const rotationRefused = 'Nothing was rotated';

const names: Record<Rotation['replaces'][number], string> = {
  passwords: "the clients' generated passwords",
  members: "the members' password",
  ca: 'the CA',
};

const descriptions: Record<RotationStage, string> = {
  Trusting: 'rotation, stage 1 of 3: accepting the new credentials beside the old ones',
  Switching: 'rotation, stage 2 of 3: switching to the new credentials',
  Dropping: 'rotation, stage 3 of 3: revoking the old credentials',
};

const listOf = ({ replaces }: Rotation): string =>
  new Intl.ListFormat('en').format(replaces.map((each) => names[each]));

type Annotations = Record<string, string | null>;

function record(world: World, notes: StoredState, message: string, annotations?: Annotations): Decided {
  return { message, steps: [recordState(world, notes, message, annotations)], requeueAfterMs: 100 };
}

/** Only on an idle cluster, so all members are ready. */
export function rotation(world: World, [, idle]: Choice): Choice | undefined {
  const { notes } = world;
  if (!notes || !isOpen(notes)) return undefined;
  const decided = notes.rotation ? advance(world, notes, notes.rotation) : accept(world, notes);
  return decided && ['Rotating', idle.withUpkeep?.(decided) ?? decided];
}

/** Takes up a request, or a time of the schedule. */
function accept(world: World, notes: StoredState): Decided | undefined {
  const { resource, shared, nowMs } = world;
  const { rotate, rotateCa } = resource.commands ?? {};
  const { rotationScheduleFromMs, ...unscheduled } = notes;
  const isScheduled = shared?.rotation?.schedule !== undefined;
  const counted = { ...unscheduled, ...(isScheduled && { rotationScheduleFromMs: nowMs }) };
  if (isScheduled !== (rotationScheduleFromMs !== undefined))
    return record(world, counted, 'spec.rotation.schedule was added or removed');

  // A standby is skipped, not refused: its passwords are those of its source.
  const isStandby = isFollowing(notes.source);
  const isDue =
    (nextRotationMs(world) ?? Number.POSITIVE_INFINITY) <= nowMs && mayRun(world, 'planned') && !isStandby;
  // The members still accept two passwords, as after a restore in the middle of a rotation.
  const isUnfinished = passwordFactOf(world)?.otherMembers !== undefined && !isStandby;
  const isWhole = rotate !== undefined || isDue;
  if (!isWhole && rotateCa === undefined && !isUnfinished) return undefined;

  const replaces = replaceableIn(world).filter(
    (each) => isWhole || (each === 'ca' && rotateCa !== undefined) || (each === 'members' && isUnfinished),
  );
  const taken = { [commandAnnotations.rotate]: null, [commandAnnotations.rotateCa]: null };
  const after = isWhole ? counted : notes;
  const obstacle =
    (isWhole && isStandby && 'the cluster follows spec.source, and has the passwords of that source') ||
    (world.pods.length === 1 &&
      !world.template.claim &&
      'its only member has no PVC, so a restart would lose the data') ||
    (replaces.length === 0 && `Quorate has issued no ${isWhole ? 'credential that it can replace' : 'CA'}`);
  if (obstacle) {
    const message = `${rotationRefused}: ${obstacle}${remainderOf(world, isWhole && !isStandby)}`;
    const isAsked = isWhole || rotateCa !== undefined;
    return isAsked
      ? record(world, after, message, { ...taken, [rotationResultAnnotation]: message })
      : undefined;
  }

  const pace = (rotate ?? rotateCa) === 'now' && { isImmediate: true as const };
  const begun: Rotation = { replaces, ...pace };
  const rotated = replaces.includes('passwords') && { rotated: { atMs: nowMs, ...pace } };
  const message = `rotating ${listOf(begun)}${remainderOf(world, isWhole)}`;
  const annotations = { ...taken, [rotationResultAnnotation]: null };
  return record(world, { ...after, rotation: begun, ...rotated }, message, annotations);
}

function remainderOf(world: World, isWhole: boolean): string {
  const left = isWhole ? notReplacedIn(world) : [];
  const more = left.length > 10 ? `; and ${left.length - 10} more` : '';
  return left.length > 0 ? `. NOT replaced: ${left.slice(0, 10).join('; ')}${more}` : '';
}

function advance(world: World, notes: StoredState, present: Rotation): Decided | undefined {
  const { resource, cluster, pods, nowMs, facts, shared } = world;
  const { stage, sinceMs: _sinceMs, loadedAtMs, ...request } = present;
  const { rotation: _rotation, ...others } = notes;
  // Any other request waits for the end of this rotation, because its new credentials may have leaked too.
  const { rotate, rotateCa } = resource.commands ?? {};
  const isImmediate = request.isImmediate || rotate === 'now' || rotateCa === 'now';
  const replacesCa = request.replaces.includes('ca') && hasOwnCa(world);
  const password = passwordFactOf(world);
  const replacesMembers = request.replaces.includes('members') && password !== undefined;

  function begin(next: RotationStage): Decided {
    const why = descriptions[next];
    // A pod's creation time has whole seconds.
    const restart = (replacesCa || replacesMembers || next === 'Dropping') && {
      sinceMs: nowMs - (nowMs % 1000),
    };
    const begun = record(world, { ...others, rotation: { ...request, stage: next, ...restart } }, why);
    const ca: RotateCa | undefined = replacesCa ? { ...issueArgsOf(world), stage: next } : undefined;
    const steps = [
      ...(ca ? [sharedStep('rotateCa', { subject: ca.certificate.name, why, args: ca })] : []),
      ...passwordSteps(world, present, next, why),
    ];
    return { ...begun, steps: [...steps, ...(begun.steps ?? [])] };
  }

  const certificate = certificateIn(world, ownCertificate(cluster.name));
  if (replacesCa && !certificate) return undefined;
  // The runbook sets the default user's new password first.
  if (!stage && password?.isOutdated) return undefined;
  // The Secrets may have been replaced meanwhile, as after an undone deletion.
  const lacksNew = (replacesCa && !certificate?.hasOtherCa) || (replacesMembers && !password.otherMembers);
  if (!stage || (stage === 'Trusting' && lacksNew)) return begin('Trusting');
  // The rolling update is held up, and reports why.
  if (pods.some((pod) => isRestartDueForRotation(world, pod))) return undefined;
  if (stage === 'Dropping') {
    const isWhole = request.replaces.some((each) => each !== 'ca');
    const result = `Rotated ${listOf(present)}${remainderOf(world, isWhole)}`;
    return record(world, others, result, { [rotationResultAnnotation]: result });
  }

  const waiting = `${descriptions[stage]}; waiting for applications to reload their Secrets`;
  if (!facts.binding?.ok || facts.binding.value?.state === 'outdated')
    return { message: waiting, requeueAfterMs: 1000 };
  if (!isImmediate) {
    if (loadedAtMs === undefined)
      return record(world, { ...others, rotation: { ...present, loadedAtMs: nowMs } }, waiting);
    const dueAtMs = loadedAtMs + (durationMs(String(shared?.rotation?.gracePeriod)) ?? clientGraceMs(world));
    if (nowMs < dueAtMs) return { message: waiting, requeueAfterMs: 5000, dueAtMs };
  }
  return begin(stage === 'Trusting' ? 'Switching' : 'Dropping');
}

function passwordSteps(
  world: World,
  { replaces, isImmediate }: Rotation,
  stage: RotationStage,
  why: string,
): Step[] {
  const { cluster, template, rules, notes } = world;
  if (!passwordFactOf(world) || replaces.every((each) => each === 'ca')) return [];
  const rotated = replaces.includes('passwords') ? notes?.rotated : undefined;
  const generated = (template.users ?? []).filter((user) => isGenerated(user) && !user.origin);
  const args: RotatePasswords = {
    stage,
    replacesMembers: replaces.includes('members'),
    ...(rotated && {
      clients: {
        atMs: rotated.atMs,
        keepsPrevious: rules.hasTwoPasswords === true && !isImmediate,
        users: generated.map((user) => ({
          secret: generatedSecretName(cluster.name, user.name),
          secretKey: keyOf(passwordSourceOf(cluster.name, user)),
        })),
      },
    }),
    metricsSecret: metricsUserOf(template)?.secret ?? null,
  };
  return [sharedStep('rotatePasswords', { subject: cluster.name, why, args })];
}
