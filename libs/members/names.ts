import type { World } from './world.ts';

/** The names of a cluster's members, Services and PVCs, and how to parse them. Members are identified by DNS name, never by pod IP. */

export interface ClusterName {
  namespace: string;
  name: string;
}

/** Objects belong to a cluster by its resource's uid. */
export interface Cluster extends ClusterName {
  uid: string;
}

/** `<cluster>-<number>`: the name of the member, its pod and its PVC. */
export const memberName = (cluster: string, number: number): string => `${cluster}-${number}`;

/** A database user's name as a part of an object's name, which has neither capitals nor underscores. */
export const userInObjectName = (user: string): string => user.toLowerCase().replaceAll('_', '-');

/** `undefined` if the name is not that of a member of this cluster. */
export function memberNumber(cluster: string, name: string): number | undefined {
  if (!name.startsWith(`${cluster}-`)) return undefined;
  const digits = name.slice(cluster.length + 1);
  return /^(0|[1-9][0-9]{0,8})$/.test(digits) ? Number(digits) : undefined;
}

/** A member's DNS name under the cluster's headless Service. */
export const memberHost = (cluster: ClusterName, number: number): string =>
  `${memberName(cluster.name, number)}.${cluster.name}.${cluster.namespace}.svc`;

/** `host:port` for an IPv4 or IPv6 address. */
export const addressOf = (ip: string, port: number): string => `${ip.includes(':') ? `[${ip}]` : ip}:${port}`;

export const clientServiceName = (cluster: string): string => roleServiceName(cluster, 'client');

export const roleServiceName = (cluster: string, role: string): string => `${cluster}-${role}`;

/** The external Service for all members, or for the one with this ordinal. */
export const externalServiceName = (cluster: string, number?: number): string => {
  const all = roleServiceName(cluster, 'external');
  return number === undefined ? all : memberName(all, number);
};

/**
 * Validates a cluster name. It prefixes host names and Service names, which are RFC 1035 labels: no dots, a letter
 * first, and at most 63 characters including `-client` or the longest of `roles`.
 */
export function nameProblem(name: string, roles: string[] = []): string | undefined {
  const longest = 63 - Math.max(...['client', ...roles].map((role) => roleServiceName('', role).length));
  if (name.length > longest) return `metadata.name: "${name}" is longer than ${longest} characters`;
  if (!/^[a-z]([-a-z0-9]*[a-z0-9])?$/.test(name))
    return `metadata.name: "${name}" must begin with a letter and hold only lower-case letters, digits and dashes`;
  return undefined;
}

/** No cluster's name has a dot, and users give their own policies the name of the cluster. */
export const ingressPolicyName = (cluster: string): string => `${cluster}.ingress`;

const kindNames: Record<string, string> = {
  claim: 'PVC',
  budget: 'PDB',
  service: 'Service',
  secret: 'Secret',
  networkPolicy: 'NetworkPolicy',
  volumeSnapshot: 'VolumeSnapshot',
  endpointSlice: 'EndpointSlice',
};

/** What messages call an object type. Records store the type's key, which cannot be renamed. */
export const kindName = (type: string): string => kindNames[type] ?? type;

/** The name of an extra volume. No part of it is a number, so its PVC is never named like a member or a volume of another cluster. */
export const volumeNamePattern = '[a-z][a-z0-9]*(?:-[a-z][a-z0-9]*)*';

/** The PVC of a member's extra volume. */
export const volumePvcName = (member: string, volume: string): string => `${member}-${volume}`;

const volumePvcPattern = new RegExp(`^(.+-[0-9]+)-(${volumeNamePattern})$`);

export function parseVolumePvcName(name: string): { member: string; volume: string } | undefined {
  const [, member, volume] = volumePvcPattern.exec(name) ?? [];
  return member === undefined || volume === undefined ? undefined : { member, volume };
}

export const clusterDomainOf = ({ facts }: Pick<World, 'facts'>): string =>
  facts.installation?.clusterDomain ?? 'cluster.local';
