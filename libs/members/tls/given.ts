import type { Step } from '../../reconciler/contract.ts';
import { type CertificateFact, type CertificatesFact, isKept } from '../facts/facts.ts';
import type { Cause } from '../feature.ts';
import { roleServiceName } from '../names.ts';
import { metadata } from '../objects/owned.ts';
import { externalNames } from '../spec/external-access.ts';
import type { CopyCertificate } from '../steps/actions/certificate.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';

/**
 * Decides whether the user's Secret in `spec.tls.secret` is copied into the Secret that the members mount. Members see only the copy,
 * so a bad edit of the user's Secret reaches none of them. Pure.
 *
 * The Secret is copied if:
 *
 * 1. Its content is valid (source.ts), and its certificate has not expired and covers all names that are verified.
 * 2. Members with it and members with the present copy would trust each other, or no member runs and all can start with it.
 * 3. The members have loaded the present copy, unless that has expired or the new one only renews it.
 *
 * In this file `source` is what was read of the user's Secret, and `target` is the name of the copy.
 */

/** Whether a certificate with these names is valid for `name`, literally or through a wildcard. */
export const covers = (names: string[], name: string): boolean =>
  names.includes(name) || (!isAddress(name) && names.includes(name.replace(/^[^.]+/, '*')));

/**
 * Whether a certificate that Quorate asked for has a name. `*.CLUSTER` counts for a member's short name, `CLUSTER-1.CLUSTER`, because
 * earlier releases asked for that wildcard.
 */
export const lists = (names: string[], name: string, cluster: string): boolean =>
  names.includes(name) ||
  (names.includes(`*.${cluster}`) &&
    name.startsWith(`${cluster}-`) &&
    name.replace(/^[^.]+\./, '') === cluster);

export const isAddress = (name: string): boolean => /^[\d.]+$/.test(name);

/** The names that members, Quorate and clients verify, and that the certificate does not cover. */
function uncovered(world: World, has: string[]): string[] {
  const { cluster, template, spec, rules } = world;
  const { name, namespace } = cluster;
  const domain = `${namespace}.svc`;
  const services = [
    name,
    ...['client', ...(template.roles ?? [])].map((role) => roleServiceName(name, role)),
  ];
  const ofServices = has.includes(`*.${domain}`) ? [] : services.map((service) => `${service}.${domain}`);
  const asked: string[] = [
    ...(spec.tls?.names ?? []),
    ...(rules.extraEndpoints?.certificateNames(world) ?? []),
  ];
  return [
    ...[`*.${name}.${domain}`, ...ofServices, ...externalNames(template)].filter(
      (each) => !has.includes(each),
    ),
    ...asked.filter((each) => !covers(has, each)),
  ];
}

const hasExpired = ({ nowMs }: World, copy?: CertificateFact | null): boolean =>
  (copy?.own.untilMs ?? Number.POSITIVE_INFINITY) <= nowMs;

/**
 * Whether all members can start with another CA at once, without causing an outage. Either the copy has expired, so that they reject
 * each other anyway, and each has a PVC to restart with. Or the cluster was stopped on request.
 */
const canChangeCa = (world: World, copy?: CertificateFact | null): boolean =>
  hasExpired(world, copy)
    ? world.pods.every(({ claimName }) => isKept(world.claims.find(({ name }) => name === claimName)))
    : world.pods.length === 0 && world.notes?.stop !== undefined;

/** Whether the user's Secret has another CA, and will be copied as soon as no member runs. expired.ts then stops the members. */
export function isCaReplaced(world: World, target: string): boolean {
  const { certificates } = world.facts;
  if (!certificates?.ok || !canChangeCa(world, certificates.value.found[target])) return false;
  const { source } = certificates.value;
  return (
    source !== undefined &&
    'breaksTrust' in source &&
    source.breaksTrust &&
    !whyNotCopied(world, certificates.value, target, true)
  );
}

/** Why the user's Secret is not copied, for the status. `isUsed`: members trust the present copy. */
export function whyNotCopied(
  world: World,
  { source, found }: CertificatesFact,
  target: string,
  isUsed: boolean,
): Omit<Cause, 'object' | 'reason'> | undefined {
  const from: string | undefined = world.spec.tls?.secret;
  if (from === undefined || !source) return undefined;
  const because = (problem: string, action = 'correct that Secret, or spec.tls.secret') => ({
    problem: `Secret ${from} of spec.tls.secret ${problem}`,
    action,
    sinceMs: 0,
  });
  if (from === target)
    return because("has the name of Quorate's copy of it", 'give that Secret another name');
  if ('problem' in source) return because(source.problem);
  const names = uncovered(world, source.names);
  if (names.length > 0) return because(`has a certificate that does not cover ${names.join(', ')}`);
  if (source.isCopied) return undefined;
  if (source.untilMs <= world.nowMs) return because('has a certificate that has expired');
  if (!isUsed || !source.breaksTrust || canChangeCa(world, found[target])) return undefined;
  if (hasExpired(world, found[target]))
    return because(
      'has another CA than the running members, and not all have a PVC to restart with',
      'renew the certificate with the old CA',
    );
  return because(
    'has another CA than the running members',
    'first put both CAs into ca.crt, with the old certificate, and wait until the members have restarted',
  );
}

/**
 * Whether a member has yet to restart for the present copy. A member that reloads certificates online records none, and never has to.
 */
function isLoading({ pods }: World, copy: CertificateFact): boolean {
  // A pod's `trusts` is empty, or the fingerprint of its CAs, or that and the start of its certificate's validity (migration.ts).
  const current = ['', copy.trusts, `${copy.trusts} ${copy.own.fromMs}`];
  return pods.some(({ tls }) => !current.includes((tls?.members ?? tls?.clients)?.trusts ?? ''));
}

export function copySteps(world: World, known: CertificatesFact, target: string, isUsed: boolean): Step[] {
  const { source } = known;
  if (!source || 'problem' in source || source.isCopied || whyNotCopied(world, known, target, isUsed))
    return [];
  const copy = known.found[target];
  // Condition 2: a CA that the members would reject is copied only once every pod is gone or terminating.
  if (isUsed && source.breaksTrust && world.pods.some(({ deleting }) => !deleting)) return [];
  // Condition 3: each stage of a CA rotation works only with the one before it, so no member may skip one.
  if (copy && !source.isRenewal && !hasExpired(world, copy) && isLoading(world, copy)) return [];
  const from: string = world.spec.tls.secret;
  const args: CopyCertificate = {
    certificate: metadata(world.rules, world.cluster, target),
    from,
    version: source.version,
  };
  const why = `certificate ${target}: copied from Secret ${from}`;
  return [sharedStep('copyCertificate', { subject: target, why, args, independent: true })];
}
