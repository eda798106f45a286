import {
  type CertificateFiles,
  certificateIn,
  clusterDomainOf,
  type Facts,
  filesUsed,
  hasBootstrapped,
  hasOwnCertificate,
  type MemberTls,
  ownCertificate,
  type PodFact,
} from '../../sdk/internal/plan.ts';
import type { EtcdSpec } from './resource.ts';
import type { World } from './world.ts';

/**
 * Decides the TLS settings of new pods, so that TLS is enabled and disabled online. A member's peer URL determines how its peers
 * connect to it. Enabling takes three steps, and disabling takes them in reverse:
 *
 * 1. A rolling update gives all members both peer listeners, plaintext and TLS.
 * 2. The peer URLs change to https without a restart, see situations/tls.ts. `notes.tls` has the peer certificate from before the
 *    first URL changes, and `notes.onlyTls` is set after the last.
 * 3. A second rolling update drops the plaintext listener (`isOnly`), and enables client TLS.
 *
 * Invariant, whichever members are lost: a member without TLS never coexists with an https peer URL, and a TLS-only member never
 * coexists with a possible http one.
 */

interface RequestedTls {
  /** The peer certificate. */
  members?: CertificateFiles | undefined;
  /** `files` is the server certificate, and `own` is Quorate's client certificate. `isChecked`: clients need a certificate. */
  clients?: { files: CertificateFiles; own: CertificateFiles; isChecked: boolean } | undefined;
}

/** The certificates that the spec asks for: one for all purposes with `spec.tls`, or the user's Secrets with `spec.TLS.static`. */
export function requestedTls({ tls, TLS }: Pick<EtcdSpec, 'tls' | 'TLS'>, cluster: string): RequestedTls {
  const files = ownCertificate(cluster);
  // The client port serves either TLS or plaintext.
  if (tls?.allowPlaintext) return { members: files };
  if (tls) return { members: files, clients: { files, own: files, isChecked: false } };
  const { member: { peerSecret, serverSecret } = {}, operatorSecret } = TLS?.static ?? {};
  const named = (secret: string, name: string): CertificateFiles => ({
    secret,
    certificate: `${name}.crt`,
    key: `${name}.key`,
    authority: `${name}-ca.crt`,
  });
  return {
    members: peerSecret === undefined ? undefined : named(peerSecret, 'peer'),
    clients:
      serverSecret === undefined || operatorSecret === undefined
        ? undefined
        : {
            files: named(serverSecret, 'server'),
            own: named(operatorSecret, 'etcd-client'),
            isChecked: true,
          },
  };
}

/** The certificates in the spec, those in use, and the one that lost members return with, without duplicates. */
export function filesOf(
  spec: EtcdSpec,
  cluster: string,
  { pods, resource }: Pick<Facts, 'pods' | 'resource'>,
): CertificateFiles[] {
  const { members, clients } = requestedTls(spec, cluster);
  const asked = [members, clients?.files, clients?.own].flatMap((files) => files ?? []);
  const noted = resource?.notes.state === 'recorded' ? resource.notes.notes.tls : undefined;
  const all = [...asked, ...filesUsed(pods.ok ? pods.value : []), ...(noted ? [noted] : [])];
  return all.filter(({ secret }, index) => all.findIndex((each) => each.secret === secret) === index);
}

const isSameSecret = (one: CertificateFiles | undefined, other: CertificateFiles | undefined): boolean =>
  one?.secret === other?.secret;

const hasPeerCertificate =
  (files: CertificateFiles) =>
  ({ tls }: PodFact): boolean =>
    isSameSecret(tls?.members?.files, files);

export const isTlsUrl = (url: string): boolean => url.startsWith('https:');

/**
 * The target peer certificate, or `undefined` for plaintext. A switch between certificates from different sources goes
 * through plaintext, because no member trusts both.
 */
function targetPeerCertificate(world: World): CertificateFiles | undefined {
  const { spec, cluster, notes, pods } = world;
  const { members } = requestedTls(spec, cluster.name);
  if (!members || (notes?.tls && !isSameSecret(notes.tls, members))) return undefined;
  // A missing certificate does not reverse a migration, but keeps one from starting.
  const isUsed = notes?.tls !== undefined || pods.some(hasPeerCertificate(members));
  return isUsed || certificateIn(world, members) ? members : undefined;
}

/**
 * The value of `trusts`, which identifies the CA of this certificate. While the Secret is missing, it is taken from a pod that uses
 * the same Secret, so that no member restarts for it. It is empty if there is no such pod.
 */
function trustsOf(world: World, files: CertificateFiles, side: 'members' | 'clients'): string {
  const certificate = certificateIn(world, files);
  if (certificate) return certificate.trusts;
  const loaded = world.pods.map(({ tls }) => tls?.[side]).find((each) => isSameSecret(each?.files, files));
  return loaded?.trusts ?? '';
}

/** The TLS settings for pods created now. */
function tlsOf(world: World): MemberTls | undefined {
  const { spec, cluster, notes, pods, membership } = world;
  const goal = targetPeerCertificate(world);
  // Seeds keep the certificate that was stored with their peer URLs. Later, a stored one stays in use until no URL is https.
  const isSeeding = hasBootstrapped(notes) && !notes?.formed;
  const files = isSeeding ? notes?.tls : (goal ?? notes?.tls);
  const areAllUrlsTls = membership
    ? membership.members.every(({ peerUrl }) => isTlsUrl(peerUrl))
    : notes?.onlyTls === true;
  // A new cluster needs no migration, and so no plaintext listener.
  const isOnly =
    !notes?.formed ||
    (goal !== undefined && notes.tls !== undefined && pods.every(hasPeerCertificate(goal)) && areAllUrlsTls);
  const members = files && { files, isOnly, trusts: trustsOf(world, files, 'members') };

  const { clients: asked } = requestedTls(spec, cluster.name);
  const isUsed = pods.some(({ tls }) => asked && isSameSecret(tls?.clients?.files, asked.files));
  // A missing certificate keeps client TLS from being enabled, but does not disable it.
  const hasCertificates =
    asked && (isUsed || [asked.files, asked.own].every((each) => certificateIn(world, each)));
  // Client TLS shares the last restart of the peer migration.
  const isPeerTlsSettled = members ? isOnly : goal === undefined;
  const clients = asked &&
    hasCertificates &&
    isPeerTlsSettled && { ...asked, trusts: trustsOf(world, asked.files, 'clients') };
  return members || clients ? { ...(members && { members }), ...(clients && { clients }) } : undefined;
}

/** Sets the template to the furthest TLS mode that is safe now. */
export function withTls(world: World): World {
  const { spec, template } = world;
  const domain = spec.pod?.ClusterDomain?.replace(/^\.|\.$/g, '') || clusterDomainOf(world);
  // A certificate in use is renewed even if the spec has dropped it and no member can restart yet.
  const issuesFor = spec.tls || hasOwnCertificate(world) ? { domain } : undefined;
  const tls = tlsOf(world);
  const settings = { ...template.settings, [spec.TLS && !spec.tls ? 'spec.TLS' : 'spec.tls']: tls };
  return { ...world, template: { ...template, tls, issuesFor, settings } };
}

/**
 * Which way the peer URLs should switch now:
 * - to https, once every pod has the target certificate. The result is that certificate.
 * - to http, once every pod accepts plaintext again. The result is `false`.
 * - neither, and the result is `undefined`.
 */
export function listedWithTls(world: World): CertificateFiles | false | undefined {
  const { pods, notes } = world;
  const goal = targetPeerCertificate(world);
  if (goal) return pods.every(hasPeerCertificate(goal)) ? goal : undefined;
  return notes?.tls && !pods.some(({ tls }) => tls?.members?.isOnly) ? false : undefined;
}
