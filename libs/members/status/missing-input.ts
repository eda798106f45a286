import type { Condition } from '../../reconciler/contract.ts';
import { awaitingPassword } from '../auth/generated-password.ts';
import { unissuedCause } from '../tls/causes.ts';
import { namesAwaited } from '../tls/issuing.ts';
import type { World } from '../world.ts';

/**
 * Corrects the condition SpecApplied: members go on as they were while the spec names a Secret that cannot be used, or a DNS name
 * that their certificate lacks. Pure.
 */
export function withMissingInput(world: World, condition: Condition): Condition {
  const { facts, spec } = world;
  const unissued = spec.tls && unissuedCause(world);
  if (unissued)
    return {
      ...condition,
      status: 'False',
      reason: 'CertificateMissing',
      message: `spec.tls is not in force: ${unissued.problem}`,
    };
  const awaited = condition.status === 'True' ? namesAwaited(world) : [];
  if (awaited.length > 0) {
    const message = `spec.tls.names is not in force: the certificate does not list ${awaited.join(', ')} yet`;
    return { ...condition, status: 'False', reason: 'CertificateMissing', message };
  }
  const [user] = condition.status === 'True' ? awaitingPassword(world) : [];
  if (user) {
    const message = `spec.users is not in force: the password of ${user.name} has not been generated yet`;
    return { ...condition, status: 'False', reason: 'PasswordMissing', message };
  }
  if (
    facts.missingSecret === undefined ||
    (facts.password?.ok && facts.password.value && world.template.password?.members !== 'only')
  )
    return condition;
  const message = `the password is not in force: Secret ${facts.missingSecret} is missing, or has no key "${world.template.password?.secretKey ?? 'password'}"`;
  return { ...condition, status: 'False', reason: 'PasswordMissing', message };
}
