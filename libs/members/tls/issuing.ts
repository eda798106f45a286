import type { Step } from '../../reconciler/contract.ts';
import type { CertificateFact, PeriodFact } from '../facts/facts.ts';
import { clusterDomainOf, memberName, roleServiceName } from '../names.ts';
import { metadata } from '../objects/owned.ts';
import { externalNames } from '../spec/external-access.ts';
import type { IssueCertificate } from '../steps/actions/certificate.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';
import { certificateFacts, certificateIn, dateOf, isCertificateInUse } from './certificates.ts';
import { caSecretName, hasOwnCertificate, ownCertificate } from './files.ts';
import { lists } from './given.ts';
import { issuerSteps } from './issuer.ts';

/**
 * Issues and renews the certificate that all members share. Pure.
 *
 * 1. List the DNS names that the certificate needs.
 * 2. If cert-manager or the user provides the certificate, leave it to issuer.ts.
 * 3. Otherwise Quorate's own CA issues one: if there is none, if two thirds of its time have passed, or if it lacks a name.
 *
 * Invariant: no new CA is created here while a running member trusts the former one, because the members would reject each other.
 * Only ca-rotation.ts replaces a CA that is in use.
 */

export function certificateSteps(world: World): Step[] {
  const { template, cluster } = world;
  const known = certificateFacts(world);
  if (!known) return [];
  const { secret } = ownCertificate(cluster.name);
  const { names } = issueArgsOf(world);

  const ofOtherIssuer = issuerSteps(world, known, { name: secret, names, isUsed: isCertificateInUse(world) });
  if (ofOtherIssuer) return ofOtherIssuer;
  // The annotation that names the issuer may be lost. cert-manager is the issuer as long as its Certificate exists.
  const isFromCertManager = typeof known.issuance === 'object' && known.issuance.ownerUid === cluster.uid;
  if (isFromCertManager || !template.issuesFor) return [];

  const certificate = known.isForeign ? certificateIn(world, { secret }) : known.found[secret];
  return stepsOfOwnCa(world, certificate ?? undefined, known.hasAuthority, names);
}

/** What every issuance by the cluster's own CA needs. */
export function issueArgsOf(
  world: World,
): Pick<IssueCertificate, 'authority' | 'certificate' | 'names' | 'nowMs'> {
  const { template, cluster, rules, nowMs } = world;
  return {
    authority: metadata(rules, cluster, caSecretName(cluster.name)),
    certificate: metadata(rules, cluster, ownCertificate(cluster.name).secret),
    names: dnsNamesOf(world, template.issuesFor?.domain ?? clusterDomainOf(world)),
    nowMs,
  };
}

/** The names of `spec.tls.names` for which the certificate has yet to be issued. given.ts judges a user's own certificate. */
export function namesAwaited(world: World): string[] {
  const { spec, cluster } = world;
  const certificate = spec.tls && !spec.tls.secret && certificateIn(world, ownCertificate(cluster.name));
  if (!certificate) return [];
  const wanted: string[] = spec.tls?.names ?? [];
  return wanted.filter((name) => !lists(certificate.names, name, cluster.name));
}

/** Step 3. `hasCa`: the Secret `<cluster>-ca` exists. */
function stepsOfOwnCa(
  world: World,
  certificate: CertificateFact | undefined,
  hasCa: boolean,
  names: string[],
): Step[] {
  const { cluster, nowMs } = world;
  // Terminating pods do not count. So deleting all pods is a way to a new CA.
  const running = world.pods.filter(({ hasRun, deleting }) => hasRun && !deleting);
  const isCaTrusted = hasOwnCertificate({ ...world, pods: running });
  if (!hasCa && isCaTrusted) return [];
  const why = whyIssue(world, certificate, hasCa, names);
  if (why === undefined) return [];
  const { secret } = ownCertificate(cluster.name);
  const args: IssueCertificate = {
    ...issueArgsOf(world),
    ...(world.notes?.rotation?.replaces.includes('ca') && { keepsOtherCas: true }),
    // Whether the step may create a CA.
    mayBegin: !isCaTrusted,
    renewsAuthority: certificate !== undefined && isRenewalDue(certificate.authority, nowMs),
  };
  const step = sharedStep('issueCertificate', {
    subject: secret,
    why: `certificate ${secret}: ${why}`,
    args,
  });
  // A failure to issue must not block other steps.
  return [{ ...step, independent: true }];
}

function whyIssue(
  { cluster, nowMs }: World,
  certificate: CertificateFact | undefined,
  hasCa: boolean,
  names: string[],
): string | undefined {
  if (!certificate) return 'the members need it for TLS';
  if (!hasCa) return 'its CA is gone, and no member trusts that CA yet';
  if (isRenewalDue(certificate.authority, nowMs) || isRenewalDue(certificate.own, nowMs))
    return `it expires on ${dateOf(certificate.own.untilMs)}, and is renewed`;
  const lacksName = names.some((name) => !lists(certificate.names, name, cluster.name));
  return lacksName ? 'its DNS names have changed' : undefined;
}

/** Less than a third of its time is left. cert-manager renews at the same point. */
const isRenewalDue = ({ fromMs, untilMs }: PeriodFact, nowMs: number): boolean =>
  untilMs - nowMs < (untilMs - fromMs) / 3;

/**
 * The names of all members and Services, in each form that a client in Kubernetes may use. A member verifies a peer through the
 * headless Service's name, because not every Kubernetes cluster has reverse DNS.
 */
function dnsNamesOf(world: World, domain: string): string[] {
  const { cluster, template, spec } = world;
  const { name, namespace } = cluster;
  const roles = ['client', ...(template.roles ?? []), ...(template.otherServices ?? [])];
  const anyMember = `*.${name}`;
  const hosts = [name, anyMember, ...roles.map((role) => roleServiceName(name, role))];
  const suffixes = ['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.${domain}`];
  const internal = hosts
    .flatMap((host) => suffixes.map((suffix) => `${host}${suffix}`))
    .flatMap((host) => (template.listsShortNames && host === anyMember ? shortMemberNames(name) : host));
  const own = [...internal, 'localhost', '127.0.0.1', ...externalNames(template)];
  const asked = [...(spec.tls?.names ?? []), ...(world.rules.extraEndpoints?.certificateNames(world) ?? [])];
  const fromSpec = new Set<string>(asked).difference(new Set(own));
  return [...own, ...fromSpec];
}

/** For drivers that reject the wildcard `*.NAME`. The list is fixed, so that scaling needs no new certificate. */
const shortMemberNames = (cluster: string): string[] =>
  Array.from({ length: 50 }, (_, index) => `${memberName(cluster, index + 1)}.${cluster}`);
