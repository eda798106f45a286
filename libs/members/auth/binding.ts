import { isDeepStrictEqual } from 'node:util';
import type { ClusterKey } from '../../kube/key.ts';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { ownedFact } from '../facts/objects.ts';
import { type ClusterName, roleServiceName } from '../names.ts';
import { isMadeFor, ownerOf } from '../objects/owned.ts';
import type { Rules, Template } from '../rules.ts';
import { dataOf, entriesOf } from './password.ts';

/**
 * What an application has to know of a cluster, in a Secret that its pods can use as it is ("Service Binding Specification for
 * Kubernetes"). Nobody watches Secrets, so each pass looks at it. Plans know only whether it is as it should be.
 */

export const bindingSecretName = (cluster: string): string => `${cluster}-app`;

export interface BindingFact {
  /** `outdated`: something of it has changed. `foreign`: it is not of this cluster, and is left alone. */
  state: 'missing' | 'outdated' | 'current' | 'foreign';
  /** It tells applications to come with TLS. */
  hasTls?: true;
  /** When it last turned them to TLS or from it, in milliseconds since 1970. Members wait until they know that. */
  changedAtMs?: number;
  /** The same for another port alone. */
  portChangedAtMs?: number;
}

/** On the Secret, as dates. */
export const changedAtAnnotation = 'quorate.io/changed-at';
export const portChangedAtAnnotation = 'quorate.io/port-changed-at';

/** All of it that is no secret. */
export interface Address {
  type: string;
  host: string;
  port: number;
  scheme: string;
  user?: string;
  database?: string;
  /** The end of the URI. */
  options?: string;
  /** With TLS, this is there as well. */
  tlsOption?: string;
  /** With TLS, this is the port. */
  tlsPort?: number;
}

export function addressFor(rules: Rules, cluster: ClusterName, template: Template): Address {
  const { ports, roles, scheme = rules.name, user, database, options, tlsOption, tlsPort } = template;
  const service = roleServiceName(cluster.name, roles?.[0] ?? 'client');
  return {
    type: rules.name,
    host: `${service}.${cluster.namespace}.svc`,
    port: ports.client,
    scheme,
    ...(user !== undefined && { user }),
    ...(database !== undefined && { database }),
    ...(options !== undefined && { options }),
    ...(tlsOption !== undefined && { tlsOption }),
    ...(tlsPort !== undefined && { tlsPort }),
  };
}

/** What of it has to be read. */
export interface ClientAccess {
  password?: string | undefined;
  /** Who has issued the certificates of members, in PEM, where clients come with TLS. */
  authority?: string | undefined;
}

/** The entries of the Secret, under the names that the specification gives them. */
export function bindingEntries(
  { type, host, port: plainPort, scheme, user = '', database, options, tlsOption, tlsPort }: Address,
  { password, authority }: ClientAccess,
): Record<string, string> {
  const login = password === undefined ? '' : `${user}:${encodeURIComponent(password)}@`;
  // A scheme with TLS is called after the one without, as `https` is.
  const isSecure = authority !== undefined;
  const port = (isSecure && tlsPort) || plainPort;
  const secure = isSecure && tlsOption === undefined ? 's' : '';
  const ending = [options, isSecure ? tlsOption : undefined].filter(Boolean).join('&');
  const query = ending && `?${ending}`;
  const path = database === undefined && query === '' ? '' : `/${database ?? ''}${query}`;
  return {
    type,
    host,
    port: String(port),
    uri: `${scheme}${secure}://${login}${host}:${port}${path}`,
    ...(database !== undefined && { database }),
    ...(authority !== undefined && { 'ca.crt': authority }),
    ...(password !== undefined && { username: user, password }),
  };
}

/** `null` where nobody can say what it should be: the resource is gone, or its spec is refused. */
export async function readBinding(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
  access: ClientAccess = {},
): Promise<BindingFact | null> {
  const spec = rules.resource.spec.safeParse(resource?.['spec'] ?? {});
  if (!resource || !spec.success) return null;
  const template = rules.template(spec.data);
  const isForClients = template.password?.members !== 'only';
  const given = { ...access, password: isForClients ? access.password : undefined };
  const wanted = dataOf(bindingEntries(addressFor(rules, key, template), given));
  const secret = await kube.get(resourceTypes.secret, key.namespace, bindingSecretName(key.name), signal);
  if (!secret) return { state: 'missing' };
  if (!isBindingOf(rules, key, secret)) return { state: 'foreign' };
  const { ownerUid, labelled } = ownedFact(rules, secret);
  const isCurrent = isDeepStrictEqual(secret['data'], wanted);
  const timeOf = (annotation: string) => Date.parse(secret.metadata.annotations?.[annotation] ?? '');
  const [changedAtMs, portChangedAtMs] = [timeOf(changedAtAnnotation), timeOf(portChangedAtAnnotation)];
  return {
    state: isCurrent && labelled && ownerUid === resource.metadata.uid ? 'current' : 'outdated',
    ...('ca.crt' in entriesOf(secret) && { hasTls: true }),
    ...(Number.isFinite(changedAtMs) && { changedAtMs }),
    ...(Number.isFinite(portChangedAtMs) && { portChangedAtMs }),
  };
}

/** That of an earlier cluster of this name, or a restored one, becomes this one's. */
export const isBindingOf = (rules: Rules, key: ClusterKey, secret: KubeObject): boolean =>
  ownerOf(rules, secret)?.name === key.name || isMadeFor(secret, key, undefined);
