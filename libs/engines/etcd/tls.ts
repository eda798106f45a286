import type { PodFact } from '../../members/index.ts';
import { hasBegun } from '../../members/state.ts';
import {
  type CertificateFiles,
  certificateIn,
  filesUsed,
  hasOwnCertificate,
  type MemberTls,
  ownCertificate,
} from '../../members/tls/certificates.ts';
import type { EtcdSpec } from './resource.ts';
import type { World } from './world.ts';

/**
 * How members of etcd come to speak TLS, and cease to, while they serve. Each is listed under an address that says how others
 * speak to it. So first all of them are made to speak either way, then their addresses change, which restarts nobody, and only
 * then they cease to speak the old way. Clients come with TLS from then on, member by member.
 *
 * What follows holds at any moment, whoever is lost: a member that speaks no TLS is never beside one that is listed with it,
 * and one that speaks nothing else never beside one that may be listed without.
 */

interface Asked {
  members?: CertificateFiles | undefined;
  clients?: { files: CertificateFiles; own: CertificateFiles; isChecked: boolean } | undefined;
}

/** The certificates that the spec asks for. */
export function tlsAsked({ tls, TLS }: Pick<EtcdSpec, 'tls' | 'TLS'>, cluster: string): Asked {
  const files = ownCertificate(cluster);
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

/** All of them, and those that members have, each once. */
export function filesOf(spec: EtcdSpec, cluster: string, pods: PodFact[]): CertificateFiles[] {
  const { members, clients } = tlsAsked(spec, cluster);
  const asked = [members, clients?.files, clients?.own].flatMap((files) => files ?? []);
  const all = [...asked, ...filesUsed(pods)];
  return all.filter(({ secret }, index) => all.findIndex((each) => each.secret === secret) === index);
}

const isSame = (one: CertificateFiles | undefined, other: CertificateFiles | undefined): boolean =>
  one?.secret === other?.secret;

const hasFiles =
  (files: CertificateFiles) =>
  ({ tls }: PodFact): boolean =>
    isSame(tls?.members?.files, files);

export const isTlsUrl = (url: string): boolean => url.startsWith('https:');

/**
 * The certificate with which members are to be listed; `undefined`: they are to be listed without TLS. From one certificate to
 * another of somebody else's the way leads through that, for nobody trusts both.
 */
function membersGoal(world: World): CertificateFiles | undefined {
  const { spec, cluster, notes, pods } = world;
  const { members } = tlsAsked(spec, cluster.name);
  if (!members || (notes?.tls && !isSame(notes.tls, members))) return undefined;
  // One that is lost takes nobody back; but without one, nobody can begin.
  const isUsed = notes?.tls !== undefined || pods.some(hasFiles(members));
  return isUsed || certificateIn(world, members) ? members : undefined;
}

/** How the members that are made now speak TLS. */
function tlsOf(world: World): MemberTls | undefined {
  const { spec, cluster, notes, pods, membership } = world;
  const trustsOf = (files: CertificateFiles, before: (tls: MemberTls) => string | undefined): string =>
    certificateIn(world, files)?.trusts ?? pods.flatMap(({ tls }) => (tls && before(tls)) ?? [])[0] ?? '';
  const goal = membersGoal(world);
  const files = hasBegun(notes) && !notes?.formed ? notes?.tls : (goal ?? notes?.tls);
  const isMoved = membership
    ? membership.members.every(({ peerUrl }) => isTlsUrl(peerUrl))
    : notes?.onlyTls === true;
  const isOnly =
    !notes?.formed ||
    (goal !== undefined && notes.tls !== undefined && pods.every(hasFiles(goal)) && isMoved);
  const members = files && {
    files,
    isOnly,
    trusts: trustsOf(files, ({ members: before }) =>
      isSame(before?.files, files) ? before?.trusts : undefined,
    ),
  };
  const { clients: asked } = tlsAsked(spec, cluster.name);
  const isUsed = pods.some(({ tls }) => asked && isSame(tls?.clients?.files, asked.files));
  const isThere = asked && (isUsed || [asked.files, asked.own].every((each) => certificateIn(world, each)));
  // With the last restart for the sake of members, so that it takes none of its own.
  const isTheirTurn = members ? isOnly : goal === undefined;
  const clients = asked &&
    isThere &&
    isTheirTurn && {
      ...asked,
      trusts: trustsOf(asked.files, ({ clients: before }) =>
        isSame(before?.files, asked.files) ? before?.trusts : undefined,
      ),
    };
  return members || clients ? { ...(members && { members }), ...(clients && { clients }) } : undefined;
}

/** The world, whose members are made to speak TLS as far as they may by now. */
export function withTls(world: World): World {
  const { spec, template } = world;
  const domain = spec.pod?.ClusterDomain?.replace(/^\.|\.$/g, '') || 'cluster.local';
  // What members have is renewed also where the spec asks for it no longer, and none may restart yet.
  const issuesFor = spec.tls || hasOwnCertificate(world) ? { domain } : undefined;
  const tls = tlsOf(world);
  const settings = { ...template.settings, [spec.TLS && !spec.tls ? 'spec.TLS' : 'spec.tls']: tls };
  return { ...world, template: { ...template, tls, issuesFor, settings } };
}

/** Whether members are to be listed with TLS by now, or without it again; `undefined` while it is not time for either. */
export function listedWithTls(world: World): CertificateFiles | false | undefined {
  const { pods, notes } = world;
  const goal = membersGoal(world);
  if (goal) return pods.every(hasFiles(goal)) ? goal : undefined;
  return notes?.tls && !pods.some(({ tls }) => tls?.members?.isOnly) ? false : undefined;
}
