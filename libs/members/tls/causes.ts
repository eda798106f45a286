import { annotateCommand } from '../advice.ts';
import type { CertificateFact, PeriodFact } from '../facts/facts.ts';
import type { Cause } from '../feature.ts';
import { commandAnnotations } from '../state/commands.ts';
import type { World } from '../world.ts';
import {
  certificateFacts,
  certificateIn,
  dateOf,
  isCertificateInUse,
  outdatedUntilMs,
} from './certificates.ts';
import { caSecretName, hasOwnCertificate, ownCertificate } from './files.ts';
import { whyNotCopied } from './given.ts';
import { isGiven, refusedIssuer, whyUnissued } from './issuer.ts';

/** What the condition Degraded says of certificates that are missing, invalid or about to expire. Pure. */

export function certificateCauses(world: World): Cause[] {
  const known = certificateFacts(world);
  const { secret: ownSecret } = ownCertificate(world.cluster.name);
  const isInUse = isCertificateInUse(world);
  const unissued = unissuedCause(world);
  const ofSecrets = Object.entries(known?.found ?? {}).flatMap(([secret, certificate]) => {
    if (unissued?.object === secret) return [unissued];
    return certificate ? expiryCauses(world, secret, certificate) : missingCauses(world, secret);
  });
  const refused = refusedIssuer(world, isInUse);
  const invalid = known && !unissued && whyNotCopied(world, known, ownSecret, isInUse);
  return [
    ...ofSecrets,
    ...(refused ? [{ object: ownSecret, ...refused }] : []),
    ...(invalid ? [{ reason: 'CertificateInvalid' as const, object: ownSecret, ...invalid }] : []),
    ...overdueRestartCauses(world),
  ];
}

/** Why cert-manager or the user has not provided the certificate. `undefined` if it exists, or Quorate is the issuer. */
export function unissuedCause(world: World): Cause | undefined {
  const files = ownCertificate(world.cluster.name);
  const known = certificateFacts(world);
  const wasLookedUp = known !== undefined && files.secret in known.found;
  if (!wasLookedUp || certificateIn(world, files)) return undefined;
  const why = whyUnissued(world, known, files.secret, isCertificateInUse(world));
  return why && { reason: 'CertificateMissing', object: files.secret, ...why };
}

/** Whether Quorate keeps this Secret filled. Any other is one that an engine's spec names. */
const isManaged = ({ template, cluster }: World, secret: string): boolean =>
  template.issuesFor !== undefined && secret === ownCertificate(cluster.name).secret;

function missingCauses(world: World, secret: string): Cause[] {
  // This reconcile issues the certificate, and no member needs it yet.
  if (isManaged(world, secret) && !hasOwnCertificate(world)) return [];
  const { certificates: path = 'the spec' } = world.template.paths;
  const action = isManaged(world, secret)
    ? howToRenew(world, false)
    : `create it as the engine's docs describe, or correct ${path}`;
  const problem = 'the Secret is missing, or has no certificate';
  return [{ reason: 'CertificateMissing', object: secret, sinceMs: 0, problem, action }];
}

const dayMs = 24 * 3_600_000;

/** How long before its expiry a certificate is reported. Some issuers' certificates last only a day. */
const noticeMsOf = ({ fromMs, untilMs }: PeriodFact): number => Math.min(14 * dayMs, (untilMs - fromMs) / 6);

const expiryText = (untilMs: number, nowMs: number): string =>
  `${untilMs > nowMs ? 'expires' : 'expired'} on ${dateOf(untilMs)}`;

function expiryCauses(world: World, secret: string, { own, authority }: CertificateFact): Cause[] {
  const { nowMs } = world;
  const untilMs = Math.min(own.untilMs, authority.untilMs);
  const sinceMs = untilMs - noticeMsOf(own);
  if (nowMs <= sinceMs) return [];
  const problem = `its certificate ${expiryText(untilMs, nowMs)}, and was not renewed`;
  const action = isManaged(world, secret)
    ? howToRenew(world, untilMs > nowMs)
    : 'put a new certificate into the Secret';
  return [{ reason: 'CertificateExpiring', object: secret, problem, action, sinceMs }];
}

/** Members that have not restarted for the new certificate, and whose loaded one expires soon. */
function overdueRestartCauses(world: World): Cause[] {
  const { pods, nowMs, template, cluster } = world;
  const newest = certificateIn(world, ownCertificate(cluster.name));
  if (!newest) return [];
  // While the cluster is paused, a deleted pod is not recreated.
  const action = template.paused
    ? 'set spec.paused to false, so that it can restart'
    : 'fix the other members, because it restarts once they are ready; or delete its pod, if the cluster can tolerate that';
  return pods.flatMap((pod): Cause[] => {
    const untilMs = outdatedUntilMs(world, pod);
    if (untilMs === undefined) return [];
    const sinceMs = untilMs - noticeMsOf(newest.own);
    if (nowMs <= sinceMs) return [];
    const problem = `it still uses a certificate that ${expiryText(untilMs, nowMs)}, and loads the new one when it restarts`;
    return [{ reason: 'CertificateExpiring', object: pod.name, problem, action, sinceMs }];
  });
}

/** The remedy, by issuer. `isStillValid`: the certificate that the members have still works. */
function howToRenew(world: World, isStillValid: boolean): string {
  const { resource, cluster, template } = world;
  if (isGiven(resource.issuer)) return 'put a new certificate into the Secret that spec.tls.secret names';
  if (resource.issuer)
    return `see why cert-manager does not renew it: kubectl describe certificate ${ownCertificate(cluster.name).secret}`;
  if (!certificateFacts(world)?.hasAuthority) return howToReplaceLostCa(world, isStillValid);
  if (template.paused) return 'set spec.paused to false, so that Quorate can renew it';
  return `see why Quorate cannot renew it: quorate events ${cluster.name} -n ${cluster.namespace}`;
}

function howToReplaceLostCa(world: World, isStillValid: boolean): string {
  const { cluster, pods } = world;
  const restore = `restore Secret ${caSecretName(cluster.name)}`;
  if (isStillValid)
    return `${restore}; or rotate the CA: ${annotateCommand(world, commandAnnotations.rotateCa, 'planned')}`;
  // Without a PVC, a member's data exists only in its pod, which must not be deleted.
  if (pods.some(({ claimName }) => claimName === null)) return restore;
  return `${restore}; or delete all pods of the cluster: they return with their data and a new CA`;
}
