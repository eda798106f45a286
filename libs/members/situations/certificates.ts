import { isEnding } from '../facts/facts.ts';
import { servesIn } from '../facts/serving.ts';
import { hasBegun } from '../state.ts';
import { certificateIn, certificateSteps, outdatedUntilMs, unissuedCause } from '../tls/certificates.ts';
import type { Decided, Situation, World } from '../world.ts';
import { renewing } from './ordered-set.ts';

/** So long an issuer may take before anybody is told, in milliseconds. */
const issuingMs = 5000;

const foundIn = ({ facts }: World) => (facts.certificates?.ok ? facts.certificates.value.found : {});

/** Nobody begins without the certificates that the cluster is asked to speak TLS with. */
function awaited(world: World): Decided | undefined {
  const missing = Object.keys(foundIn(world)).filter((secret) => !certificateIn(world, { secret }));
  if (missing.length === 0) return undefined;
  const steps = certificateSteps(world);
  if (steps.length > 0)
    return { message: `certificate ${missing.join(', ')} is made`, steps, requeueAfterMs: 100 };
  const unissued = unissuedCause(world);
  if (unissued && world.nowMs - unissued.sinceMs < issuingMs)
    return { message: `cert-manager issues certificate ${unissued.object}`, requeueAfterMs: 500 };
  const evidence = unissued
    ? `${unissued.object}: ${unissued.problem}`
    : `${missing.join(', ')}: there is no such Secret with a certificate, its key and its authority`;
  return {
    message: evidence,
    about: missing,
    blocked: {
      rule: 'members begin with the certificates that the spec names',
      evidence,
      action: unissued?.action ?? 'create the Secrets, or correct the names in the spec',
    },
    requeueAfterMs: 2000,
  };
}

/** Before its first member; and where it speaks TLS already, before it returns after the loss of all pods. */
export const certificateMissing: Situation = {
  reason: 'CertificateMissing',
  decide(world) {
    const { notes, pods } = world;
    const isReturning = pods.length === 0 && notes?.tls !== undefined && notes.tls.secret in foundIn(world);
    return hasBegun(notes) && !isReturning ? undefined : awaited(world);
  },
};

/**
 * The same for members that restart for every change of their TLS. Where none is left, all begin with what is asked for, also when that
 * was only after they had begun.
 */
export const certificateFirst: Situation = {
  reason: certificateMissing.reason,
  decide: (world) => (hasBegun(world.notes) && world.pods.length > 0 ? undefined : awaited(world)),
};

/** Whose certificate ends so soon waits no longer until all members are ready, in milliseconds. */
const urgentMs = 21 * 24 * 3_600_000;

/**
 * Members that read a new certificate when they start, and could not restart for weeks because another one is not ready. `restarting` says
 * who of these can be spared. One whose certificate has ended, and that does not answer, is reached by nobody: its restart takes nothing away.
 */
export const certificateOverdue = <Where extends World>(restarting: Situation<Where>): Situation<Where> => ({
  reason: 'CertificateOverdue',
  decide(world) {
    const { pods, nowMs } = world;
    if (pods.some((pod) => pod.ready && isEnding(pod))) return undefined;
    const endingBy = (ms: number) =>
      pods.filter((pod) => (outdatedUntilMs(world, pod) ?? Number.POSITIVE_INFINITY) <= ms);
    const ended = endingBy(nowMs).filter((pod) => !servesIn(world, pod));
    const decided =
      ended.length > 0
        ? renewing.decide({ ...world, pods: ended })
        : restarting.decide({ ...world, pods: endingBy(nowMs + urgentMs) });
    return decided?.steps?.length ? decided : undefined;
  },
});
