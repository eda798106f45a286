import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { BackupAccess } from '../../reconciler/backup.ts';
import type { Step } from '../../reconciler/contract.ts';
import type { CertificateFact, PeriodFact, PodFact } from '../facts/facts.ts';
import { memberName, roleServiceName } from '../names.ts';
import { metadata } from '../objects/owned.ts';
import type { Template } from '../rules.ts';
import { duration } from '../spec/duration.ts';
import { externalNames } from '../spec/external-access.ts';
import type { Cause } from '../status/degraded.ts';
import { sharedStep } from '../steps/builder.ts';
import type { IssueCertificate } from '../steps/certificate.ts';
import type { World } from '../world.ts';
import { lists, whyNotCopied } from './given.ts';
import { isGiven, isIssuerChanged, issuerRef, issuerSteps, refusedIssuer, whyUnissued } from './issuer.ts';

/**
 * A cluster's certificates are in Secrets that members mount. Plans see only their metadata and location, never the
 * keys.
 */

/** `spec.tls` of every kind. */
export const tls = z
  .object({
    issuerRef: issuerRef
      .optional()
      .describe('cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.'),
    secret: z
      .string()
      .min(1)
      .optional()
      .describe(
        'Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You renew it.',
      ),
    names: z
      .array(
        z
          .string()
          .max(253)
          .regex(
            /^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/,
            'must be a DNS name or an IPv4 address',
          ),
      )
      .max(50)
      .optional()
      .describe(
        'More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an ingress.',
      ),
    allowPlaintext: z
      .boolean()
      .optional()
      .describe('Also accepts clients without TLS. The binding Secrets still direct applications to TLS.'),
    clientGracePeriod: duration
      .optional()
      .describe(
        'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after the Secret ' +
          '<name>-app is updated, e.g. "10m". Defaults to two minutes.',
      ),
  })
  .refine(
    ({ issuerRef: issuer, secret }) => !issuer || secret === undefined,
    'set issuerRef or secret, not both',
  )
  .optional()
  .describe(
    'Enables TLS between members and for clients. Certificates are issued and renewed automatically.',
  );

/** Where a certificate is: a Secret, and the names of its entries. */
export const certificateFiles = z.object({
  secret: z.string(),
  certificate: z.string(),
  key: z.string(),
  authority: z.string(),
});

export type CertificateFiles = z.infer<typeof certificateFiles>;

/** A member's TLS mode, recorded on its pod. */
export const memberTls = z.object({
  /** Peer TLS. `isOnly`: plaintext peers are rejected. */
  members: z.object({ files: certificateFiles, isOnly: z.boolean(), trusts: z.string() }).optional(),
  /** Client TLS. `isChecked`: clients need a certificate. Quorate connects with `own`. */
  clients: z
    .object({ files: certificateFiles, own: certificateFiles, isChecked: z.boolean(), trusts: z.string() })
    .optional(),
  /** Start of validity of the loaded certificate. `undefined` if the member reloads certificates online. */
  fromMs: z.number().optional(),
  /** Its expiry. Pods of earlier releases lack it. */
  untilMs: z.number().optional(),
});

export type MemberTls = z.infer<typeof memberTls>;

/** The TLS files for clients, once any member requires TLS. Before the first member exists, `begin` applies. */
export function clientFiles(
  pods: Pick<PodFact, 'name' | 'tls'>[],
  begin: CertificateFiles | undefined,
): CertificateFiles | undefined {
  if (pods.length === 0) return begin;
  return pods.toSorted((a, b) => (a.name < b.name ? -1 : 1)).find(({ tls: has }) => has?.clients)?.tls
    ?.clients?.own;
}

/** As `clientFiles`, for the connection Secret. */
export function publishedFiles(
  pods: Pick<PodFact, 'name' | 'tls'>[],
  begin: CertificateFiles | undefined,
  { leavesTls, tellsTlsLast }: Pick<Template, 'leavesTls' | 'tellsTlsLast'>,
): CertificateFiles | undefined {
  if (leavesTls && !pods.some(({ tls: has }) => has?.members?.isOnly)) return undefined;
  if (tellsTlsLast && !pods.every(({ tls: has }) => has?.clients)) return undefined;
  return clientFiles(pods, begin);
}

/** On a pod, as JSON. */
export const tlsAnnotation = 'quorate.io/tls';

export function parseMemberTls(text: string | undefined): MemberTls | undefined {
  if (text === undefined) return undefined;
  try {
    return memberTls.safeParse(JSON.parse(text)).data;
  } catch {
    // The annotation is invalid.
    return undefined;
  }
}

export const caSecretName = (cluster: string): string => `${cluster}-ca`;

/** The certificate that Quorate issues, in cert-manager's Secret layout. */
export const ownCertificate = (cluster: string): CertificateFiles => ({
  secret: `${cluster}-tls`,
  certificate: 'tls.crt',
  key: 'tls.key',
  authority: 'ca.crt',
});

/** A fixed list, so that scaling needs no new certificate. */
const shortNamesOf = (cluster: string): string[] =>
  Array.from({ length: 50 }, (_, index) => `${memberName(cluster, index + 1)}.${cluster}`);

/**
 * The names of all members and Services. A member verifies a peer through the headless Service's name, because not
 * every Kubernetes cluster has reverse DNS.
 */
function namesFor({ cluster, template, spec }: World, domain: string): string[] {
  const { name, namespace } = cluster;
  const services = ['client', ...(template.roles ?? []), ...(template.otherServices ?? [])].map((role) =>
    roleServiceName(name, role),
  );
  const short = [name, `*.${name}`, ...services];
  const ends = ['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.${domain}`];
  const inside = short
    .flatMap((each) => ends.map((end) => `${each}${end}`))
    .flatMap((each) => (template.listsShortNames && each === `*.${name}` ? shortNamesOf(name) : each));
  const all = [...inside, 'localhost', '127.0.0.1', ...externalNames(template)];
  return [...all, ...new Set<string>(spec.tls?.names).difference(new Set(all))];
}

const dayMs = 24 * 3_600_000;

/** How long before expiry an unrenewed certificate is reported. Some issuers' certificates last only a day. */
const noticeMsOf = ({ fromMs, untilMs }: PeriodFact): number => Math.min(14 * dayMs, (untilMs - fromMs) / 6);

/** When less than a third of its time is left, as cert-manager does. */
const isDue = ({ fromMs, untilMs }: PeriodFact, nowMs: number): boolean =>
  untilMs - nowMs < (untilMs - fromMs) / 3;

const factsOf = ({ facts }: World) => (facts.certificates?.ok ? facts.certificates.value : undefined);

/** `null` if there is no certificate, or only one from the wrong issuer. */
export function certificateIn(
  world: World,
  { secret }: Pick<CertificateFiles, 'secret'>,
): CertificateFact | null {
  const isOwn = secret === ownCertificate(world.cluster.name).secret;
  if (isOwn && (isIssuerChanged(world) || factsOf(world)?.isForeign) && !isInUse(world)) return null;
  return factsOf(world)?.found[secret] ?? null;
}

/** Whether members use the certificate or may restart with it. Changing the issuer would then partition them. */
function isInUse(world: World): boolean {
  const { pods, notes, cluster } = world;
  // A certificate that was not looked up is not missing.
  const isLeft = factsOf(world)?.found[ownCertificate(cluster.name).secret] !== null;
  return hasOwnCertificate(world) || (pods.length === 0 && notes?.formed === true && isLeft);
}

/** Issues or renews the cluster's certificate, if that is due. */
export function certificateSteps(world: World): Step[] {
  const { template, cluster, rules, nowMs } = world;
  const known = factsOf(world);
  if (!known) return [];
  const { secret } = ownCertificate(cluster.name);
  const names = namesFor(world, template.issuesFor?.domain ?? clusterDomainOf(world));
  const asking = issuerSteps(world, known, { name: secret, names, isUsed: isInUse(world) });
  // The issuer annotation may be lost. cert-manager is the issuer as long as the Certificate exists.
  const isIssued = typeof known.issuance === 'object' && known.issuance.ownerUid === cluster.uid;
  if (asking || isIssued || !template.issuesFor) return asking ?? [];
  const certificate = known.isForeign ? certificateIn(world, { secret }) : known.found[secret];
  // Running members trust only the lost CA. A new one is possible once all restart, and a recreated pod waits for its
  // certificate while others terminate.
  const running = world.pods.filter(({ hasRun, deleting }) => hasRun && !deleting);
  const isUsed = hasOwnCertificate({ ...world, pods: running });
  if (!known.hasAuthority && isUsed) return [];
  const renewsAuthority = certificate ? isDue(certificate.authority, nowMs) : false;
  const why = !certificate
    ? 'the members need it for TLS'
    : !known.hasAuthority
      ? 'its CA is gone, and no member trusts that CA yet'
      : renewsAuthority || isDue(certificate.own, nowMs)
        ? `it expires on ${dateOf(certificate.own.untilMs)}, and is renewed`
        : names.some((name) => !lists(certificate.names, name, world.cluster.name))
          ? 'its DNS names have changed'
          : undefined;
  if (why === undefined) return [];
  const args: IssueCertificate = {
    authority: metadata(rules, cluster, caSecretName(cluster.name)),
    certificate: metadata(rules, cluster, secret),
    names,
    nowMs,
    mayBegin: !isUsed,
    renewsAuthority,
  };
  const step = sharedStep('issueCertificate', {
    subject: secret,
    why: `certificate ${secret}: ${why}`,
    args,
  });
  // A failure to issue must not block other steps.
  return [{ ...step, independent: true }];
}

/** All TLS files that these pods use. */
export const filesUsed = (pods: Pick<PodFact, 'tls'>[]): CertificateFiles[] =>
  pods.flatMap(({ tls: has }) =>
    [has?.members?.files, has?.clients?.files, has?.clients?.own].flatMap((files) => files ?? []),
  );

/** Whether members use Quorate's certificate, regardless of the current spec. */
export const hasOwnCertificate = ({ pods, cluster }: Pick<World, 'pods' | 'cluster'>): boolean =>
  filesUsed(pods).some((files) => isDeepStrictEqual(files, ownCertificate(cluster.name)));

/** Such members return as they were while the requested certificate is missing. */
export const ranWithoutTls = ({ resource }: World): boolean => resource.rollout?.hasTls === false;

/** The next of the database's TLS modes. */
export interface TlsMigration {
  /** 0 is without TLS. */
  mode: number;
  files: CertificateFiles;
  /** Identifies the certificate that members load at start, so that a new one restarts them. A lost one does not. */
  trusts: string;
  /** Its start of validity. It is not in the settings, or pods that lack it would restart. */
  fromMs: number | undefined;
  issuesFor: Template['issuesFor'];
}

const trustsOf = ({ trusts, own }: CertificateFact): string => `${trusts} ${own.fromMs}`;

/** The template of a new pod, with the expiry of the certificate that it will load. */
export function withExpiry(world: World, template: Template): Template {
  const { tls } = template;
  const own = certificateIn(world, ownCertificate(world.cluster.name))?.own;
  return own && tls?.fromMs === own.fromMs
    ? { ...template, tls: { ...tls, untilMs: own.untilMs } }
    : template;
}

/** Expiry of the member's loaded certificate, if that is not the newest. If unrecorded, both are taken to last equally long. */
export function outdatedUntilMs(world: World, pod: PodFact): number | undefined {
  const certificate = certificateIn(world, ownCertificate(world.cluster.name));
  const { fromMs, untilMs } = pod.tls ?? {};
  if (!certificate || fromMs === undefined || !pod.hasRun || pod.deleting) return undefined;
  const { own } = certificate;
  if (untilMs !== undefined) return untilMs < own.untilMs ? untilMs : undefined;
  return fromMs < own.fromMs ? fromMs + own.untilMs - own.fromMs : undefined;
}

/** This close to expiry, renewal waits neither for a maintenance window nor for all members to be ready. */
const urgentMs = 21 * 24 * 3_600_000;

export const isCertificateUrgent = (world: World, pod: PodFact): boolean =>
  (outdatedUntilMs(world, pod) ?? Number.POSITIVE_INFINITY) <= world.nowMs + urgentMs;

/**
 * For members that interoperate only across adjacent modes. All move one mode at a time, up to `last` (TLS only) or
 * back. `present`: the current members' modes.
 */
export function migrateTls(world: World, isAsked: boolean, last: number, present: number[]): TlsMigration {
  const { cluster, pods } = world;
  const files = ownCertificate(cluster.name);
  const certificate = certificateIn(world, files);
  const isThere =
    certificate !== null || (pods.length === 0 && !ranWithoutTls(world)) || present.some((mode) => mode > 0);
  const goal = isAsked && isThere ? last : 0;
  const [least, most] = [Math.min(goal, ...present), Math.max(goal, ...present)];
  const mode = least < goal ? least + 1 : most > goal ? most - 1 : goal;
  const before = pods.find(({ tls: has }) => has)?.tls;
  return {
    mode,
    files,
    trusts: certificate ? trustsOf(certificate) : ((before?.members ?? before?.clients)?.trusts ?? ''),
    fromMs: certificate ? certificate.own.fromMs : before?.fromMs,
    issuesFor:
      isAsked || mode > 0 || hasOwnCertificate(world) ? { domain: clusterDomainOf(world) } : undefined,
  };
}

const dateOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

/** The remedy if members trust a lost CA. `isValid`: their current certificate still works. */
function wayOut({ cluster, pods }: World, isValid: boolean): string {
  const again = `restore Secret ${caSecretName(cluster.name)}`;
  if (isValid) return `${again}; or remove spec.tls, wait, and set it again`;
  // Without a PVC, the member's data exists only in its pod.
  if (pods.some(({ claimName }) => claimName === null)) return again;
  return `${again}; or delete all pods of the cluster: they return with their data and a new CA`;
}

/** Members whose restart for a new certificate is overdue, and whose loaded one expires soon. */
function outdatedCauses(world: World): Cause[] {
  const { pods, nowMs, template } = world;
  return pods.flatMap((pod): Cause[] => {
    const untilMs = outdatedUntilMs(world, pod);
    const newest = certificateIn(world, ownCertificate(world.cluster.name));
    const noticeMs = newest ? noticeMsOf(newest.own) : 0;
    if (untilMs === undefined || untilMs - nowMs >= noticeMs) return [];
    const ends = `${untilMs > nowMs ? 'expires' : 'expired'} on ${dateOf(untilMs)}`;
    const problem = `it still uses a certificate that ${ends}, and loads the new one when it restarts`;
    // While reconciliation is paused, a deleted pod is not recreated.
    const action = template.paused
      ? 'set spec.paused to false, so that it can restart'
      : 'fix the other members, because it restarts once they are ready; or delete its pod, if the cluster can tolerate that';
    return [
      { reason: 'CertificateExpiring', object: pod.name, problem, action, sinceMs: untilMs - noticeMs },
    ];
  });
}

/** Why cert-manager or the user has not provided the certificate. `undefined` if it has, or Quorate is the issuer. */
export function unissuedCause(world: World): Cause | undefined {
  const files = ownCertificate(world.cluster.name);
  const known = factsOf(world);
  if (!known || !(files.secret in known.found) || certificateIn(world, files)) return undefined;
  const why = whyUnissued(world, known, files.secret, isInUse(world));
  return why && { reason: 'CertificateMissing', object: files.secret, ...why };
}

/** Certificates that are missing, or overdue for renewal and about to expire. */
export function certificateCauses(world: World): Cause[] {
  const { template, cluster, resource, nowMs } = world;
  const known = factsOf(world);
  const isOwn = (secret: string) => template.issuesFor && secret === ownCertificate(cluster.name).secret;
  const isHeld = template.paused && 'set spec.paused to false, so that Quorate can renew it';
  const renewal = (isValid: boolean) => {
    if (isGiven(resource.issuer)) return 'put a new certificate into the Secret that spec.tls.secret names';
    if (resource.issuer)
      return `see why cert-manager does not renew it: kubectl describe certificate ${ownCertificate(cluster.name).secret}`;
    if (!known?.hasAuthority) return wayOut(world, isValid);
    return (
      isHeld || `see why Quorate cannot renew it: quorate events ${cluster.name} -n ${cluster.namespace}`
    );
  };
  const unissued = unissuedCause(world);
  const refused = refusedIssuer(world, isInUse(world));
  const ofSecrets = Object.entries(known?.found ?? {}).flatMap(([secret, certificate]): Cause[] => {
    if (unissued?.object === secret) return [unissued];
    const missing = { reason: 'CertificateMissing' as const, object: secret, sinceMs: 0 };
    if (!certificate) {
      // This reconcile issues it, and no member needs it yet.
      if (isOwn(secret) && !hasOwnCertificate(world)) return [];
      const { certificates = 'the spec' } = template.paths;
      const given = `create it as the engine's docs describe, or correct ${certificates}`;
      const action = isOwn(secret) ? renewal(false) : given;
      return [{ ...missing, problem: 'the Secret is missing, or has no certificate', action }];
    }
    const untilMs = Math.min(certificate.own.untilMs, certificate.authority.untilMs);
    const noticeMs = noticeMsOf(certificate.own);
    if (untilMs - nowMs >= noticeMs) return [];
    const problem = `its certificate ${untilMs > nowMs ? 'expires' : 'expired'} on ${dateOf(untilMs)}, and was not renewed`;
    const action = isOwn(secret) ? renewal(untilMs > nowMs) : 'put a new certificate into the Secret';
    return [{ reason: 'CertificateExpiring', object: secret, problem, action, sinceMs: untilMs - noticeMs }];
  });
  const { secret: object } = ownCertificate(cluster.name);
  const invalid = known && !unissued && whyNotCopied(world, known, object, isInUse(world));
  return [
    ...ofSecrets,
    ...(refused ? [{ object, ...refused }] : []),
    ...(invalid ? [{ reason: 'CertificateInvalid' as const, object, ...invalid }] : []),
    ...outdatedCauses(world),
  ];
}

export const clusterDomainOf = ({ facts }: Pick<World, 'facts'>): string =>
  facts.installation?.clusterDomain ?? 'cluster.local';

/** The PEM texts, from the entries of their Secret. */
export const certificatesIn = (
  entries: Record<string, string | undefined>,
  files: Omit<CertificateFiles, 'secret'>,
): BackupAccess['tls'] => {
  const [authority = '', certificate = '', key = ''] = [files.authority, files.certificate, files.key].map(
    (name) => entries[name],
  );
  return { authority, certificate, key };
};
