import { bundleOf, pemsIn, trusts } from '../../../certificates/bundle.ts';
import { createCa } from '../../../certificates/ca.ts';
import { type ObjectMeta, resourceTypes } from '../../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../../reconciler/contract.ts';
import { entriesOf } from '../../objects/secret.ts';
import type { RotationStage } from '../../state/rotation.ts';
import { caValidity, type IssueCertificate, issueCertificate, keepSecret } from './certificate.ts';

/**
 * What the stages of rotation/plan.ts do to the CA. Until the last, the CA's Secret has the new CA as `next.crt` and `next.key` too. Each stage may
 * be repeated after an interruption. None needs the old CA's key.
 */

export interface RotateCa extends Omit<IssueCertificate, 'mayBegin' | 'renewsAuthority' | 'keepsOtherCas'> {
  stage: RotationStage;
}

export async function rotateCa({ stage, ...args }: RotateCa, context: ActContext): Promise<StepOutcome> {
  const { kube, key, signal } = context;
  const read = async ({ name }: ObjectMeta) =>
    entriesOf(await kube.get(resourceTypes.secret, key.namespace, name, signal));
  const [ofCa, { 'ca.crt': bundle }] = await Promise.all([read(args.authority), read(args.certificate)]);
  const [signer] = pemsIn(bundle);
  if (!signer) return { outcome: 'moved', detail: `Secret ${args.certificate.name} has no CA` };
  const { 'next.crt': next = '', 'next.key': nextKey = '' } = ofCa;
  const isNextTrusted = next !== '' && nextKey !== '' && trusts(bundle, next);
  const keepCa = (entries: Record<string, string>): Promise<StepOutcome> =>
    keepSecret(
      args.authority,
      { 'tls.crt': ofCa['tls.crt'] ?? '', 'tls.key': ofCa['tls.key'] ?? '', ...entries },
      context,
    );
  const keepBundle = (text: string): Promise<StepOutcome> =>
    keepSecret(args.certificate, { 'ca.crt': text }, context);

  if (stage === 'Trusting') {
    if (isNextTrusted && !trusts(signer, next))
      return { outcome: 'nothing', detail: 'the new CA is trusted' };
    // Some trust stores keep only one CA of a name. A common name has at most 64 characters.
    const name = `${args.authority.name.slice(0, 50)}-${args.nowMs}`;
    const ca = await createCa(name, caValidity(args.nowMs));
    const kept = await keepCa({ 'next.crt': ca.certificate, 'next.key': ca.key });
    return kept.outcome === 'done' ? keepBundle(bundleOf(signer, ca.certificate)) : kept;
  }

  if (stage === 'Switching') {
    if (!isNextTrusted) {
      // Without the second CA, the plan begins the rotation again.
      await keepBundle(signer);
      return { outcome: 'moved', detail: `Secret ${args.authority.name} has lost the new CA` };
    }
    const kept = await keepCa({ 'tls.crt': next, 'tls.key': nextKey });
    const issue = { ...args, mayBegin: false, renewsAuthority: false, keepsOtherCas: true as const };
    return kept.outcome === 'done' ? issueCertificate(issue, context) : kept;
  }

  const kept = await keepCa({ 'next.crt': '', 'next.key': '' });
  return kept.outcome === 'done' ? keepBundle(signer) : kept;
}
