import { isDeepStrictEqual } from 'node:util';
import type { ClusterKey } from '../../kube/key.ts';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { type ClusterName, roleServiceName } from '../names.ts';
import { isMadeFor, ownerOf } from '../objects/owned.ts';
import { ownedFact } from '../objects/owned-fact.ts';
import { entriesOf } from '../objects/secret.ts';
import type { Rules, Template } from '../rules.ts';
import { dataOf } from './password.ts';

/**
 * The connection Secret for applications ("Service Binding Specification for Kubernetes"). Secrets are not watched, so
 * every reconcile reads it. Plans see only whether it is current.
 */

export const bindingSecretName = (cluster: string): string => `${cluster}-app`;

export interface BindingFact {
  /** `foreign`: the Secret belongs to something else, and is never changed. */
  state: 'missing' | 'outdated' | 'current' | 'foreign';
  /** It directs applications to TLS. */
  hasTls?: true;
  /** When it last switched to or from TLS, in Unix milliseconds. Members wait for applications to pick that up. */
  changedAtMs?: number;
  /** As `changedAtMs`, for a change of the port only. */
  portChangedAtMs?: number;
}

/** On the Secret, as dates. */
export const changedAtAnnotation = 'quorate.io/changed-at';
export const portChangedAtAnnotation = 'quorate.io/port-changed-at';

/** What client libraries, such as Spring Cloud Bindings, expect of a database's bindings beyond the specification. */
export interface BindingDialect {
  /** The type of the users' bindings. `<name>-app` keeps the engine's name, which applications may compare. */
  type?: string;
  /** Additional keys, from the standard ones. */
  keys?(entries: Record<string, string>): Record<string, string>;
  /** The URI option that names the database of the accounts, for a user who works in another one. A user's option of this name sets it. */
  loginOption?: string;
  /** The plaintext port refuses a client that logs in, so a login is published only with TLS. */
  loginNeedsTls?: true;
}

/** The non-secret connection details. */
export interface Address {
  type: string;
  host: string;
  port: number;
  scheme: string;
  user?: string;
  /** Another tool publishes the user's password. */
  lacksPassword?: true;
  /** The common name of the user's client certificate. */
  clientName?: string;
  /** The hosts of other Services that lead to the same database, by their role. */
  otherHosts?: Record<string, string>;
  database?: string;
  /** Query string of the URI. */
  options?: string;
  /** Added to the URI with TLS. */
  tlsOption?: string;
  /** With TLS, this is the port. */
  tlsPort?: number;
  plaintextPort?: number;
}

export function addressFor(rules: Rules, cluster: ClusterName, template: Template): Address {
  const { ports, roles, scheme = rules.name, user, database, options, tlsOption, tlsPort } = template;
  const hostOf = (role: string): string => `${roleServiceName(cluster.name, role)}.${cluster.namespace}.svc`;
  const others = template.otherServices?.map((role) => [role, hostOf(role)]);
  return {
    type: rules.name,
    host: hostOf(roles?.[0] ?? 'client'),
    ...(others && { otherHosts: Object.fromEntries(others) }),
    port: ports.client,
    scheme,
    ...(user !== undefined && { user }),
    ...(database !== undefined && { database }),
    ...(options !== undefined && { options }),
    ...(tlsOption !== undefined && { tlsOption }),
    ...(tlsPort !== undefined && { tlsPort }),
    ...(template.plaintextPort !== undefined && { plaintextPort: template.plaintextPort }),
  };
}

/** The connection details that come from Secrets. */
export interface ClientAccess {
  password?: string | undefined;
  /** The CA certificate in PEM, if clients use TLS. */
  authority?: string | undefined;
  pair?: { certificate: string; key: string } | undefined;
}

/** The entries of the Secret, under the names that the specification gives them. */
export function bindingEntries(
  address: Address,
  { password: given, authority, pair }: ClientAccess,
  dialect: BindingDialect = {},
): Record<string, string> {
  const { type, host, port: plainPort, scheme, user = '', database, options, tlsOption, tlsPort } = address;
  const { lacksPassword, otherHosts = {} } = address;
  const password = lacksPassword || (dialect.loginNeedsTls && authority === undefined) ? undefined : given;
  const login = password === undefined ? '' : `${user}:${encodeURIComponent(password)}@`;
  // A TLS scheme is derived from the plaintext one, like `https`.
  const isSecure = authority !== undefined;
  const port = (isSecure && tlsPort) || plainPort;
  const secure = isSecure && tlsOption === undefined ? 's' : '';
  const ending = [options, isSecure ? tlsOption : undefined].filter(Boolean).join('&');
  const query = ending && `?${ending}`;
  const path = database === undefined && query === '' ? '' : `/${database ?? ''}${query}`;
  const uriOf = (to: string): string => `${scheme}${secure}://${login}${to}:${port}${path}`;
  const entries = {
    type,
    host,
    port: String(port),
    uri: uriOf(host),
    ...(database !== undefined && { database }),
    ...(authority !== undefined && { 'ca.crt': authority }),
    ...(address.plaintextPort !== undefined && { 'plaintext-port': String(address.plaintextPort) }),
    ...(pair && { 'tls.crt': pair.certificate, 'tls.key': pair.key }),
    ...(lacksPassword && { username: user }),
    ...(password !== undefined && { username: user, password }),
  };
  const others = Object.entries(otherHosts).flatMap(([role, other]) => [
    [`${role}-host`, other],
    [`${role}-uri`, uriOf(other)],
  ]);
  return { ...entries, ...Object.fromEntries(others), ...dialect.keys?.(entries) };
}

/** `null` if the content cannot be determined: the resource is gone, or its spec is invalid. */
export async function readBinding(
  rules: Rules,
  context: ObserveContext,
  access: ClientAccess = {},
): Promise<BindingFact | null> {
  const { key, resource } = context;
  const spec = rules.resource.spec.safeParse(resource?.['spec'] ?? {});
  if (!resource || !spec.success) return null;
  const template = rules.template(spec.data);
  const isForClients = template.password?.members !== 'only';
  const given = { ...access, password: isForClients ? access.password : undefined };
  const entries = bindingEntries(addressFor(rules, key, template), given, rules.binding);
  return readBindingNamed(rules, context, bindingSecretName(key.name), entries);
}

export async function readBindingNamed(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
  name: string,
  entries: Record<string, string>,
): Promise<BindingFact> {
  const wanted = dataOf(entries);
  const secret = await kube.get(resourceTypes.secret, key.namespace, name, signal);
  if (!secret) return { state: 'missing' };
  if (!isBindingOf(rules, key, secret)) return { state: 'foreign' };
  const { ownerUid, labelled } = ownedFact(rules, secret);
  const isCurrent = isDeepStrictEqual(secret['data'], wanted);
  const timeOf = (annotation: string) => Date.parse(secret.metadata.annotations?.[annotation] ?? '');
  const [changedAtMs, portChangedAtMs] = [timeOf(changedAtAnnotation), timeOf(portChangedAtAnnotation)];
  return {
    state: isCurrent && labelled && ownerUid === resource?.metadata.uid ? 'current' : 'outdated',
    ...('ca.crt' in entriesOf(secret) && { hasTls: true }),
    ...(Number.isFinite(changedAtMs) && { changedAtMs }),
    ...(Number.isFinite(portChangedAtMs) && { portChangedAtMs }),
  };
}

/** The Secret of an earlier cluster with this name, or a restored one, is adopted. */
export const isBindingOf = (rules: Rules, key: ClusterKey, secret: KubeObject): boolean =>
  ownerOf(rules, secret)?.name === key.name || isMadeFor(secret, key, undefined);
