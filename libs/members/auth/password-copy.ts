import type { Step } from '../../reconciler/contract.ts';
import { metadata } from '../objects/owned.ts';
import { sharedStep } from '../steps/builder.ts';
import type { Choice, World } from '../world.ts';
import { passwordCopyName, passwordLine, passwordSecretName } from './password.ts';

/**
 * No member starts and no failover runs without the Secret `<name>-password`, so Quorate keeps a copy. Reading it back from
 * a member would need `pods/exec`, and a member that runs. Pure.
 */

const copying = ({ rules, cluster }: World, from: string, to: string, why: string): Step =>
  sharedStep('copySecret', {
    subject: to,
    why: `Secret ${to}: ${why}`,
    args: {
      from,
      metadata: metadata(rules, cluster, to),
      mayUpdate: to !== passwordSecretName(cluster.name),
    },
  });

/** It comes before the steps that give members a new password. */
export function ensurePasswordCopy(world: World): Step[] {
  const { name } = world.cluster;
  if (world.facts.passwordCopy !== 'outdated') return [];
  const why = 'a copy of the passwords, in case their Secret is deleted';
  return [
    {
      ...copying(world, passwordSecretName(name), passwordCopyName(name), why),
      independent: true,
      isBookkeeping: true,
    },
  ];
}

export function passwordRestored(world: World): Choice | undefined {
  const { facts, template, pods, cluster, notes } = world;
  // Where members can do without the old password, deleting the Secret is a way to rotate it.
  const isHeld =
    pods.length === 0 || !template.config
      ? template.password !== undefined
      : pods.some(({ config }) => config?.includes(passwordLine));
  const isNeeded = isHeld && template.password?.members !== 'only';
  if (facts.passwordCopy !== 'alone' || !isNeeded || !notes) return undefined;
  const copy = passwordCopyName(cluster.name);
  const step = copying(
    world,
    copy,
    passwordSecretName(cluster.name),
    `it was deleted, and is restored from ${copy}`,
  );
  return ['PasswordRestored', { message: step.why, steps: [step], requeueAfterMs: 100 }];
}
