import { X509Certificate } from 'node:crypto';
import { pemsIn } from '../../certificates/bundle.ts';
import { isNotFound } from '../../errors/catalogue.ts';
import { type KubeCondition, type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { Answer, ObserveContext } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import { answer } from '../facts/answer.ts';
import type { CertificateFact, CertificatesFact, IssuanceFact, PeriodFact } from '../facts/facts.ts';
import { timeOf } from '../facts/time.ts';
import { isMadeFor, isOfPredecessor, ownerReference } from '../objects/owned.ts';
import { shapedFact } from '../objects/owned-fact.ts';
import { entriesOf } from '../objects/secret.ts';
import type { Rules } from '../rules.ts';
import type { CertificateFiles } from '../state/tls.ts';
import { caSecretName, ownCertificate } from './files.ts';
import { isGiven, issuerAnnotation, parseIssuer } from './issuer.ts';
import { namesIn, sourceFact } from './source.ts';

export interface ReadSecret {
  /** A Secret's entries. `undefined` if it is missing, or about to be deleted with an earlier cluster of this name. */
  (name: string): Promise<Record<string, string> | undefined>;
  /** Nothing shows that Quorate has made it for this cluster. */
  isForeign(name: string): Promise<boolean>;
}

/** Reads each Secret once. */
export function secretReader(rules: Rules, { key, kube, resource, signal }: ObserveContext): ReadSecret {
  const owner = ownerReference(rules, { ...key, uid: resource?.metadata.uid ?? '' });
  const read = new Map<string, Promise<KubeObject | undefined>>();
  async function get(name: string): Promise<KubeObject | undefined> {
    const known = read.get(name) ?? kube.get(resourceTypes.secret, key.namespace, name, signal);
    read.set(name, known);
    const secret = await known;
    return secret && secret.metadata.deletionTimestamp === undefined && !isOfPredecessor(secret, owner)
      ? secret
      : undefined;
  }
  return Object.assign((name: string) => get(name).then((secret) => secret && entriesOf(secret)), {
    isForeign: (name: string) =>
      get(name).then((secret) => secret !== undefined && !isMadeFor(secret, key, owner.uid)),
  });
}

/** The certificates' metadata and cert-manager's status. `undefined` if neither matters. */
export async function readCertificates(
  rules: Rules,
  asked: CertificateFiles[],
  context: ObserveContext,
  read: ReadSecret,
): Promise<Answer<CertificatesFact> | undefined> {
  const { key, resource } = context;
  const { tls } = (resource?.['spec'] ?? {}) as { tls?: { issuerRef?: object; secret?: string } };
  const noted = resource?.metadata.annotations?.[issuerAnnotation];
  const hasIssuer = tls?.issuerRef !== undefined || (noted !== undefined && !isGiven(parseIssuer(noted)));
  if (asked.length === 0 && !hasIssuer && noted === undefined) return undefined;
  return answer(async () => {
    const own = ownCertificate(key.name);
    const issued = hasIssuer ? await read(own.secret) : undefined;
    const reading = asked.map(async (files) => {
      const entries = await read(files.secret);
      return [files.secret, entries ? certificateFact(files, entries) : null] as const;
    });
    const isOwn = asked.some(({ secret }) => secret === own.secret);
    // Awaited together: a rejection that nothing awaits yet would end the process.
    const [found, authority] = await Promise.all([
      Promise.all(reading),
      isOwn ? read(caSecretName(key.name)) : undefined,
    ]);
    const isForeign = isOwn && !hasIssuer && (await read.isForeign(own.secret));
    return {
      ...(isForeign && { isForeign }),
      found: Object.fromEntries(found),
      hasAuthority: Boolean(authority?.['tls.key']),
      ...(hasIssuer && { issuance: await readIssuance(rules, own.secret, context).catch(unread) }),
      ...(tls?.secret && { source: sourceFact(await read(tls.secret), await read(own.secret)) }),
      ...(issued?.[own.certificate] && !issued[own.authority] && { lacksAuthority: true as const }),
    };
  });
}

/** This only explains a missing certificate, so a failure must not block the members. */
const unread = (): IssuanceFact => 'unread';

/** The Certificate and its latest CertificateRequest. Only the request says what is wrong with an issuer. */
async function readIssuance(
  rules: Rules,
  name: string,
  { kube, key: { namespace }, signal }: ObserveContext,
): Promise<IssuanceFact> {
  const { certificate: type, certificateRequest } = resourceTypes;
  const certificate = await kube.get(type, namespace, name, signal).catch((error: unknown) => {
    // For a missing object, the API server sends its own status.
    if (isNotFound(error)) return 'unserved' as const;
    throw error;
  });
  if (certificate === 'unserved') return certificate;
  if (!certificate) return 'absent';
  const fact = shapedFact((object) => (object['spec'] ?? {}) as object)(rules, certificate);
  const ready = readyOf(certificate);
  const { revision = 0 } = (certificate['status'] ?? {}) as { revision?: number };
  const request =
    ready?.status === 'True'
      ? undefined
      : await kube.get(certificateRequest, namespace, `${name}-${revision + 1}`, signal);
  const words = (request && readyOf(request)?.message) ?? ready?.message ?? 'nothing yet';
  return { ...fact, words, sinceMs: timeOf(certificate.metadata.creationTimestamp) };
}

const readyOf = (object: KubeObject): KubeCondition | undefined =>
  ((object['status'] ?? {}) as { conditions?: KubeCondition[] }).conditions?.find(
    ({ type }) => type === 'Ready',
  );

/** `null` if an entry is missing or unparsable. */
function certificateFact(files: CertificateFiles, entries: Record<string, string>): CertificateFact | null {
  const [certificate = '', authority = ''] = [entries[files.certificate], entries[files.authority]];
  if (!entries[files.key]) return null;
  try {
    const own = new X509Certificate(certificate);
    return {
      own: periodOf(own),
      authority: periodOf(new X509Certificate(authority)),
      trusts: digest(authority),
      ...(pemsIn(authority).length > 1 && { hasOtherCa: true }),
      names: namesIn(own),
      ...(own.subject !== `CN=${files.secret}` && { subject: own.subject?.replaceAll('\n', ', ') ?? '' }),
    };
  } catch {
    return null;
  }
}

const periodOf = ({ validFrom, validTo }: X509Certificate): PeriodFact => ({
  fromMs: Date.parse(validFrom),
  untilMs: Date.parse(validTo),
});
