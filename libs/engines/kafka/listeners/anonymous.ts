import { digest, labels, type ServiceFact, type Template, type World } from '../../../sdk/internal/plan.ts';
import { anonymousUser, type KafkaUser } from '../users.ts';
import { authModeOf, authSetting } from '../users-migration.ts';
import { bootstrapServiceName } from './names.ts';
import { type ClientListener, hasAnonymousClients, isExternal, isOpen } from './spec.ts';

/**
 * Keeps the clients of open listeners to the rights in `spec.anonymous`. Pure.
 *
 * Kafka calls every client without a login ANONYMOUS, on whichever listener. That has two consequences:
 *
 * - Its ACLs would also hold on the TLS ports for replication and of the controllers, where a certificate is otherwise optional. So
 *   the members require one there, and the ACLs are granted only once all do.
 * - It is a superuser while users are being turned on (../users-migration.ts). So no new client is led to an open listener until that
 *   has ended on all members. One member is not enough, because a broker forwards admin requests to the active controller.
 */

/** In the settings of a member of a cluster that has anonymous clients. */
export const anonymousSetting = 'spec.anonymous';

/** Whether the member's own TLS listeners refuse clients without a certificate. */
export const requiresCertificates = (template: Template): boolean =>
  authModeOf(template) === 'users' && template.settings?.[anonymousSetting] === true;

type Parts = Record<string, string>;

/** Pods that have lost the record of their settings are left out, as in ../users-migration.ts. */
const partsOfPods = ({ pods }: World): Parts[] =>
  pods.flatMap(({ madeWith }) => (madeWith ? [madeWith.parts] : []));

const enforcesAcls = (parts: Parts): boolean => parts[authSetting] === digest('users');

/**
 * ANONYMOUS with the rights that it may have now. A member that does not enforce ACLs yet is no obstacle, so the clients of an existing
 * listener keep their rights through the restart that begins to.
 */
export function anonymousUserOf(world: World): KafkaUser {
  const isSafe = partsOfPods(world).every((parts) => !enforcesAcls(parts) || anonymousSetting in parts);
  const rights = hasAnonymousClients(world.spec) && isSafe ? world.spec.anonymous : {};
  return { groups: [], ...rights, name: anonymousUser };
}

/**
 * In the selector of a Service that admits no client, in place of a member's number. If the selector were removed, Kubernetes would
 * keep the Service's endpoints.
 */
export const noMember = 'none';

export const hasClients = ({ shape }: ServiceFact): boolean =>
  !shape.includes(`${labels.member}=${noMember}`);

/** Whether the listener's Services and the NetworkPolicy may lead clients to it. */
export function admitsClients(world: World, listener: ClientListener): boolean {
  const { cluster, services, spec } = world;
  if (!isOpen(listener) || !spec.users) return true;
  const bootstrap = services.find(({ name }) => name === bootstrapServiceName(cluster.name, listener.name));
  const isAdmitting = bootstrap !== undefined && hasClients(bootstrap);
  // They had all rights before the cluster got users.
  if (isAdmitting && !isExternal(listener)) return true;
  const members = partsOfPods(world);
  if (members.length === 0) return isAdmitting && bootstrap?.external !== undefined;
  return members.every(enforcesAcls);
}
