import { createPrivateKey, X509Certificate } from 'node:crypto';
import { pemsIn } from '../../certificates/bundle.ts';
import { digest } from '../../reconciler/digest.ts';

/**
 * The user's Secret in `spec.tls.secret`. Members mount a copy of it, which only gets content that works. So a bad edit
 * of that Secret reaches no member, also when a pod restarts.
 */

type Entries = Record<string, string | undefined>;

export type SourceFact =
  /** Why it cannot be used. */
  | { problem: string }
  | {
      /** Identifies its certificates. */
      version: string;
      names: string[];
      untilMs: number;
      isCopied: boolean;
      /** Members with it and members with the present copy would reject each other. */
      breaksTrust: boolean;
      /** It has the CAs of the present copy, and the same one has signed it. */
      isRenewal: boolean;
    };

const keys = ['ca.crt', 'tls.crt', 'tls.key'];

/** The OIDs of the extended key usages serverAuth and clientAuth. */
const usages = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'];

const versionOf = (entries: Entries): string => digest([entries['ca.crt'] ?? '', entries['tls.crt'] ?? '']);

const certificatesIn = (pem = ''): X509Certificate[] => pemsIn(pem).map((each) => new X509Certificate(each));

/** Whether the chain in `tls.crt` of the first leads to a CA in `ca.crt` of the second. */
function isTrusted(presented: Entries, trusting: Entries): boolean {
  const [chain, authorities] = [certificatesIn(presented['tls.crt']), certificatesIn(trusting['ca.crt'])];
  for (const [index, certificate] of chain.entries()) {
    if (authorities.some(({ publicKey }) => certificate.verify(publicKey))) return true;
    const next = chain[index + 1];
    if (!next || !certificate.verify(next.publicKey)) break;
  }
  return false;
}

export const namesIn = ({ subjectAltName = '' }: X509Certificate): string[] =>
  subjectAltName.split(', ').flatMap((name) => /^(?:DNS|IP Address):(.*)$/.exec(name)?.[1] ?? []);

/** `entries` of the user's Secret, and those of its `copy`. */
export function sourceFact(entries: Entries | undefined, copy: Entries = {}): SourceFact {
  if (!entries) return { problem: 'does not exist' };
  const missing = keys.filter((key) => !entries[key]);
  if (missing.length > 0) return { problem: `has no key ${missing.join(', ')}` };
  try {
    const own = new X509Certificate(entries['tls.crt'] ?? '');
    if (!own.checkPrivateKey(createPrivateKey(entries['tls.key'] ?? '')))
      return { problem: 'has a tls.key that does not belong to its tls.crt' };
    if (!isTrusted(entries, entries)) return { problem: 'has a tls.crt that its ca.crt has not signed' };
    if (own.keyUsage && !usages.every((usage) => own.keyUsage.includes(usage)))
      return { problem: 'has a tls.crt that lacks the extended key usage serverAuth or clientAuth' };
    return {
      version: versionOf(entries),
      names: namesIn(own),
      untilMs: Date.parse(own.validTo),
      isCopied: versionOf(entries) === versionOf(copy),
      isRenewal:
        entries['ca.crt'] === copy['ca.crt'] && own.issuer === certificatesIn(copy['tls.crt'])[0]?.issuer,
      breaksTrust: Boolean(copy['tls.crt']) && !(isTrusted(entries, copy) && isTrusted(copy, entries)),
    };
  } catch {
    return { problem: 'has a certificate or key that is not unencrypted PEM' };
  }
}

/** The entries of the copy. Java servers read only PKCS#8 keys. */
export const copyOf = (entries: Entries): Record<string, string> => ({
  'ca.crt': entries['ca.crt'] ?? '',
  'tls.crt': entries['tls.crt'] ?? '',
  'tls.key': createPrivateKey(entries['tls.key'] ?? '')
    .export({ type: 'pkcs8', format: 'pem' })
    .toString(),
});
