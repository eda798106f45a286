import { X509Certificate } from 'node:crypto';
import { bundleOf } from '../../../certificates/bundle.ts';
import { type Ca, caOf, createCa, type Validity } from '../../../certificates/ca.ts';
import { type ResourceDefinition, resourceTypeOf } from '../../../kube/definition.ts';
import { type KubeObject, type ObjectMeta, resourceTypes } from '../../../kube/object.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import { dataOf } from '../../auth/password.ts';
import { isMadeFor, isOfPredecessor } from '../../objects/owned.ts';
import { entriesOf } from '../../objects/secret.ts';
import type { IssuerRef } from '../../spec/tls.ts';
import { issuerAnnotation } from '../../tls/issuer.ts';
import { copyOf, sourceFact } from '../../tls/source.ts';
import { createObject, deleteObject, nameTaken, patchSeen } from './objects.ts';

export interface IssueCertificate {
  /** Of the Secret with the CA and its key, which no pod mounts. */
  authority: ObjectMeta;
  /** Of the Secret that members get. */
  certificate: ObjectMeta;
  /** Subject alternative names: DNS names and IP addresses. */
  names: string[];
  /** Start of the validity period. */
  nowMs: number;
  /** No CA is trusted yet, so a new one may be created. */
  mayBegin: boolean;
  renewsAuthority: boolean;
  /** During a CA rotation, `ca.crt` has a second CA. */
  keepsOtherCas?: true;
}

const dayMs = 24 * 3_600_000;
const caDays = 3650;
const certificateDays = 90;

/** Clocks of members may be behind. */
const validity = (nowMs: number, days: number) => ({
  notBefore: new Date(nowMs - 3_600_000),
  notAfter: new Date(nowMs + days * dayMs),
});

export const caValidity = (nowMs: number): Validity => validity(nowMs, caDays);

/** Issues or renews the members' certificate, and first creates the CA if there is none. */
export async function issueCertificate(args: IssueCertificate, context: ActContext): Promise<StepOutcome> {
  const authority = await caFor(args, context);
  if ('outcome' in authority) return authority;
  const { names, nowMs, certificate: metadata } = args;
  const issued = await authority.issue(
    { commonName: metadata.name, usages: ['server', 'client'], names },
    validity(nowMs, certificateDays),
  );
  const { kube, key, signal } = context;
  const present =
    args.keepsOtherCas && (await kube.get(resourceTypes.secret, key.namespace, metadata.name, signal));
  const bundle = bundleOf(authority.certificate, entriesOf(present)['ca.crt']);
  const entries = { 'tls.crt': issued.certificate, 'tls.key': issued.key, 'ca.crt': bundle };
  return keepSecret(metadata, entries, context);
}

export interface CopyCertificate {
  /** Of the Secret that members get. */
  certificate: ObjectMeta;
  /** The user's Secret, and the version of it that the plan has checked. */
  from: string;
  version: string;
}

export async function copyCertificate(args: CopyCertificate, context: ActContext): Promise<StepOutcome> {
  const { kube, key, signal } = context;
  const entries = entriesOf(await kube.get(resourceTypes.secret, key.namespace, args.from, signal));
  const source = sourceFact(entries);
  if ('problem' in source || source.version !== args.version)
    return { outcome: 'moved', detail: `Secret ${args.from} has changed meanwhile` };
  return keepSecret(args.certificate, copyOf(entries), context);
}

export interface ChangeIssuer {
  /** Of the Secret that members get. */
  certificate: ObjectMeta;
  /** The previous issuer's cert-manager Certificate. */
  before: { name: string; uid: string } | null;
  /** The cluster's resource, on which the new issuer is recorded. `null` means Quorate. */
  resource: { uid: string };
  issuer: IssuerRef | null;
}

/**
 * Prepares for a new issuer. The old certificate is deleted first: members would start with it, and cert-manager might
 * adopt it.
 */
export const changeIssuer =
  (definition: ResourceDefinition): StepAction<ChangeIssuer> =>
  async (args, context: ActContext): Promise<StepOutcome> => {
    const { certificate, before, resource, issuer } = args;
    const { kube, key, signal } = context;
    // cert-manager can make its Certificate the Secret's controller, and there can be only one.
    const ownerReferences = certificate.ownerReferences?.map((owner) => ({ ...owner, controller: false }));
    if (before) {
      // A Secret that was deleted to force reissuance returns without an owner. The Certificate shows that it is
      // Quorate's.
      if (await kube.get(resourceTypes.secret, key.namespace, certificate.name, signal))
        await patchSeen('secret', certificate.name, { metadata: { ownerReferences } }, context);
      const deleted = await deleteObject({ type: 'certificate', ...before }, context);
      if (deleted.outcome === 'moved') return deleted;
    }
    const emptied = await keepSecret(certificate, { 'tls.crt': '', 'tls.key': '', 'ca.crt': '' }, context);
    if (emptied.outcome !== 'done') return emptied;
    const { uid } = emptied.object ?? {};
    const shared = await patchSeen(
      'secret',
      certificate.name,
      { metadata: { uid, ownerReferences } },
      context,
    );
    if (shared.outcome !== 'done') return shared;
    const annotations = { [issuerAnnotation]: issuer && JSON.stringify(issuer) };
    const patch = { metadata: { uid: resource.uid, annotations } };
    await kube.patch(resourceTypeOf(definition), key.namespace, key.name, patch, signal);
    return shared;
  };

async function caFor(
  { authority: metadata, certificate: ofMembers, nowMs, mayBegin, renewsAuthority }: IssueCertificate,
  context: ActContext,
): Promise<Ca | StepOutcome> {
  const { kube, key, signal } = context;
  const [owner] = metadata.ownerReferences ?? [];
  const [present, issued] = await Promise.all(
    [metadata, ofMembers].map(async ({ name }) => {
      const secret = await kube.get(resourceTypes.secret, key.namespace, name, signal);
      return secret && !isOfPredecessor(secret, owner ?? {}) ? secret : undefined;
    }),
  );
  // Both are empty while a lost CA is being replaced.
  const [certificate, before] = ['tls.crt', 'tls.key'].map((name) => entriesOf(present)[name] || undefined);
  if (issued && !isMadeFor(issued, key, owner?.uid)) throw nameTaken('secret', ofMembers.name);
  // A manually restored CA is recognized by the certificates that it signed.
  const isTrusted = certificate !== undefined && certificate === entriesOf(issued)['ca.crt'];
  if (present && !isTrusted && !isMadeFor(present, key, owner?.uid)) throw nameTaken('secret', metadata.name);
  if (certificate !== undefined && before !== undefined && !renewsAuthority)
    return caOf({ certificate, key: before });
  if (before === undefined && !mayBegin)
    return { outcome: 'moved', detail: `Secret ${metadata.name} is gone, and the members trust its CA` };
  // Reuse the name and the key, so that the old and new CA certificates validate each other's certificates.
  const name = certificate && before && /^CN=(.*)$/.exec(new X509Certificate(certificate).subject)?.[1];
  const authority = await createCa(name || metadata.name, caValidity(nowMs), before);
  const kept = await keepSecret(
    metadata,
    { 'tls.crt': authority.certificate, 'tls.key': authority.key },
    context,
  );
  return kept.outcome === 'done' ? authority : kept;
}

/** Writes the Secret atomically, so that key and certificate always match. */
export async function keepSecret(
  metadata: ObjectMeta,
  entries: Record<string, string>,
  context: ActContext,
): Promise<StepOutcome> {
  const { kube, key, signal } = context;
  const data = dataOf(entries);
  const present = await kube.get(resourceTypes.secret, key.namespace, metadata.name, signal);
  const owner = metadata.ownerReferences?.[0]?.uid;
  if (present && isMadeFor(present, key, owner)) {
    const { uid, resourceVersion, ownerReferences = metadata.ownerReferences } = present.metadata;
    return patchSeen(
      'secret',
      metadata.name,
      { metadata: { uid, resourceVersion, ownerReferences }, data },
      context,
    );
  }
  const object: KubeObject = { apiVersion: 'v1', kind: 'Secret', type: 'kubernetes.io/tls', metadata, data };
  return createObject({ type: 'secret', object }, context);
}
