import { X509Certificate } from 'node:crypto';

/** A `ca.crt` with several CAs. The first is the one that signs. */

export const pemsIn = (bundle = ''): string[] =>
  bundle.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];

const hasSameKey = (one: string, other: string): boolean =>
  new X509Certificate(one).publicKey.equals(new X509Certificate(other).publicKey);

/** Whether the bundle has this CA, or a renewal of it. */
export const trusts = (bundle: string | undefined, ca: string): boolean =>
  pemsIn(bundle).some((each) => hasSameKey(each, ca));

/** `signer`, and then the other CAs of `bundle`. */
export const bundleOf = (signer: string, bundle = ''): string =>
  [signer, ...pemsIn(bundle).filter((each) => !hasSameKey(each, signer))].join('\n');
