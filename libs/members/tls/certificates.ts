import type { CertificateFact, CertificatesFact, PodFact } from '../facts/facts.ts';
import type { Template } from '../rules.ts';
import type { CertificateFiles } from '../state/tls.ts';
import type { World } from '../world.ts';
import { hasOwnCertificate, ownCertificate } from './files.ts';
import { isIssuerChanged } from './issuer.ts';

/**
 * Which certificate a cluster has, and which one each member has loaded. Certificates are in Secrets that the members mount.
 * A plan sees their names and dates, and never a key. Pure.
 */

/** `undefined` if the cluster uses no TLS, or its Secrets could not be read. */
export const certificateFacts = ({ facts }: World): CertificatesFact | undefined =>
  facts.certificates?.ok ? facts.certificates.value : undefined;

/**
 * The certificate in that Secret, or `null`. One that is not from the issuer in the spec counts as missing, so that it is
 * replaced, unless members depend on it.
 */
export function certificateIn(
  world: World,
  { secret }: Pick<CertificateFiles, 'secret'>,
): CertificateFact | null {
  const known = certificateFacts(world);
  const isOwnSecret = secret === ownCertificate(world.cluster.name).secret;
  const isFromOtherIssuer = isOwnSecret && (isIssuerChanged(world) || known?.isForeign);
  if (isFromOtherIssuer && !isCertificateInUse(world)) return null;
  return known?.found[secret] ?? null;
}

/** Whether members use the cluster's certificate, or will restart with it. Another issuer would then partition them. */
export function isCertificateInUse(world: World): boolean {
  const { pods, notes, cluster } = world;
  if (hasOwnCertificate(world)) return true;
  const isRestartingWhole = pods.length === 0 && notes?.formed === true;
  // `null` means that the Secret is missing, and `undefined` only that it was not looked up.
  const mayExist = certificateFacts(world)?.found[ownCertificate(cluster.name).secret] !== null;
  return isRestartingWhole && mayExist;
}

/** The template of a new pod, with the expiry of the certificate that the pod will load. */
export function withExpiry(world: World, template: Template): Template {
  const { tls } = template;
  const newest = certificateIn(world, ownCertificate(world.cluster.name))?.own;
  if (!newest || tls?.fromMs !== newest.fromMs) return template;
  return { ...template, tls: { ...tls, untilMs: newest.untilMs } };
}

/** When the certificate that this member has loaded expires. `undefined` if it has the newest, or reloads certificates online. */
export function outdatedUntilMs(world: World, pod: PodFact): number | undefined {
  const newest = certificateIn(world, ownCertificate(world.cluster.name))?.own;
  const { fromMs, untilMs } = pod.tls ?? {};
  if (!newest || fromMs === undefined || !pod.hasRun || pod.deleting) return undefined;
  if (untilMs !== undefined) return untilMs < newest.untilMs ? untilMs : undefined;
  // Pods of earlier releases record no expiry. Their certificate is taken to last as long as the newest.
  const lifetimeMs = newest.untilMs - newest.fromMs;
  return fromMs < newest.fromMs ? fromMs + lifetimeMs : undefined;
}

/** This close to expiry, a member's restart waits neither for a maintenance window nor for all members to be ready. */
const urgentMs = 21 * 24 * 3_600_000;

export const isCertificateUrgent = (world: World, pod: PodFact): boolean =>
  (outdatedUntilMs(world, pod) ?? Number.POSITIVE_INFINITY) <= world.nowMs + urgentMs;

/** For messages, e.g. 2027-01-31. */
export const dateOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
