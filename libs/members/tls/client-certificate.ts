import { createPrivateKey, X509Certificate } from 'node:crypto';
import { caOf, type Identity } from '../../certificates/ca.ts';
import { resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import type { Address } from '../auth/binding.ts';
import { entriesOf } from '../objects/secret.ts';
import { caSecretName } from './files.ts';

/** A user's client certificate lives in its binding Secret, and is signed by the cluster's own CA. */

const lifetimeMs = 90 * 24 * 3_600_000;

/** A team can edit its binding. Renewal is due when a third of the lifetime is left. */
function isCurrent({ certificate, key }: Identity, name: string, authority: string): boolean {
  try {
    const parsed = new X509Certificate(certificate);
    return (
      parsed.subject === `CN=${name}` &&
      parsed.validToDate.getTime() - Date.now() > lifetimeMs / 3 &&
      parsed.verify(new X509Certificate(authority).publicKey) &&
      parsed.checkPrivateKey(createPrivateKey(key))
    );
  } catch {
    return false;
  }
}

interface Wanted {
  address: Address;
  /** The CA certificates that the members trust. The first signs. */
  authority: string | undefined;
  binding: { namespace: string; name: string };
}

/**
 * The pair that a binding must have. `undefined` if it needs none, or another issuer has the CA's key. Without `mayIssue`, a
 * pair that is due is one that no binding has.
 */
export async function clientPairOf(
  { key: cluster, kube, signal }: Pick<ObserveContext, 'key' | 'kube' | 'signal'>,
  { address: { clientName: commonName }, authority, binding }: Wanted,
  mayIssue = false,
): Promise<Identity | undefined> {
  if (commonName === undefined || authority === undefined) return undefined;
  async function pairIn(namespace: string, name: string): Promise<Identity> {
    const entries = entriesOf(await kube.get(resourceTypes.secret, namespace, name, signal));
    return { certificate: entries['tls.crt'] ?? '', key: entries['tls.key'] ?? '' };
  }
  const present = await pairIn(binding.namespace, binding.name);
  if (isCurrent(present, commonName, authority)) return present;
  const ca = await pairIn(cluster.namespace, caSecretName(cluster.name));
  if (!authority.includes(ca.certificate) || ca.key === '') return undefined;
  if (!mayIssue) return { certificate: `not ${present.certificate}`, key: '' };
  // Clocks of members may be behind.
  const validity = {
    notBefore: new Date(Date.now() - 3_600_000),
    notAfter: new Date(Date.now() + lifetimeMs),
  };
  return (await caOf(ca)).issue({ commonName, usages: ['client'], names: [] }, validity);
}
