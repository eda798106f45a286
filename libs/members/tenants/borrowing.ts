import { resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { forUsersLabel } from './access.ts';

/**
 * Quorate copies the password that a User names into the User's binding. The chart's admission policy checks that the author may read
 * that Secret, but it exists only in the Kubernetes cluster that Quorate runs in. In a registered one, the Secret must consent.
 */

function isRegistered({ id }: ObserveContext['kube']): boolean {
  const { QUORATE_KUBES_NAMESPACE: registrations, QUORATE_KUBE: home = 'local' } = process.env;
  return Boolean(registrations) && id !== home;
}

export async function lacksConsent(
  { kube, signal }: Pick<ObserveContext, 'kube' | 'signal'>,
  namespace: string,
  name: string,
): Promise<boolean> {
  if (!isRegistered(kube)) return false;
  const secret = await kube.get(resourceTypes.secret, namespace, name, signal);
  return secret?.metadata.labels?.[forUsersLabel] !== 'true';
}
