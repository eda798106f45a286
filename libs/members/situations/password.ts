import { isDeepStrictEqual } from 'node:util';
import { labels } from '../../kube/object.ts';
import type { Blocked, Step } from '../../reconciler/contract.ts';
import { passwordLine, passwordLineIn, passwordSecretName } from '../auth/password.ts';
import { metadata, ownerReference } from '../objects/owned.ts';
import { withState } from '../objects/record-state.ts';
import type { KeepPassword, SetPassword } from '../steps/actions/password.ts';
import { sharedStep } from '../steps/builder.ts';
import type { Decided, Situation, World } from '../world.ts';

/**
 * Creates and rotates a cluster's password, which is in the Secret `<cluster>-password`. Pure.
 *
 * The password is created before the first member. A rotation begins when the Secret that the spec names has another password,
 * or rotation/plan.ts asks for a new one (`isOutdated`). It takes three stages, so that no client is locked out:
 *
 * 1. The new password is added as `next`. Members accept both.
 * 2. It becomes the current one, and the old one is kept as `previous`.
 * 3. The old one is removed.
 *
 * Each stage changes the password version in the members' config, and the next stage waits until all pods have that. These
 * situations do not check that the members are available: any such wait comes from the situations above them in the engine's
 * runbook.
 */

/**
 * What is known of the Secret. `null` if it does not exist or has no password, `undefined` if it was not read. `keptFor` is set
 * exactly if it has the key "members", the separate password of the members. `isForeign`: Quorate did not create it.
 */
const factOf = ({ facts }: World) => (facts.password?.ok ? facts.password.value : undefined);

function stepOf(
  { rules, cluster, template, notes }: World,
  step: 'createPassword' | 'changePassword',
  why: string,
  more: Partial<SetPassword> = {},
): Step {
  const name = passwordSecretName(cluster.name);
  const args: SetPassword = {
    metadata: metadata(rules, cluster, name),
    from: template.password?.secret ?? null,
    ...(template.password?.secretKey !== undefined && { secretKey: template.password.secretKey }),
    ...(template.password?.members === true && { hasMembers: true }),
    ...(notes?.rotated && { rotatedAtMs: notes.rotated.atMs }),
    ...more,
  };
  return sharedStep(step, { subject: name, why: `Secret ${name}: ${why}`, args });
}

/** Makes the PVCs co-owners of the Secret, so that it is retained as long as the data that needs the members' password. */
export function ensurePassword(world: World): Step[] {
  const { rules, cluster } = world;
  const keptFor = factOf(world)?.keptFor;
  const claims = withState(world);
  const uids = claims.map(({ uid }) => uid);
  if (keptFor === undefined || isDeepStrictEqual(uids.toSorted(), keptFor.toSorted())) return [];
  const name = passwordSecretName(cluster.name);
  const args: KeepPassword = {
    name,
    ownerReferences: [
      ownerReference(rules, cluster),
      ...claims.map((claim) => ({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        name: claim.name,
        uid: claim.uid,
      })),
    ],
  };
  const why = `Secret ${name}: retained as long as the PVCs, whose data needs this password`;
  return [sharedStep('keepPassword', { subject: name, why, args })];
}

const secretLost = ({ cluster, template }: World, [holder]: string[]): Blocked => ({
  rule: "Quorate needs the members' current password to manage them",
  evidence: `Secret ${passwordSecretName(cluster.name)} is gone, and the members still require its password`,
  action: `recreate it with the previous password in the key "password"${template.password?.members ? ', and the members\' password in "members"' : ''}. A running member has the values: kubectl exec ${holder} -- printenv`,
});

/** A Secret with this name already exists, without the members' password. */
const secretTaken = ({ cluster }: World): Blocked => ({
  rule: 'members need a separate password, which Quorate generates',
  evidence: `Secret ${passwordSecretName(cluster.name)} already existed, and has no key "members"`,
  action:
    'move the client password to a Secret with another name, reference that in the spec, and delete this one',
});

const foreign = ({ cluster, rules }: World): Decided => {
  const name = passwordSecretName(cluster.name);
  const label = `kubectl label secret ${name} ${labels.engine}=${rules.name} ${labels.cluster}=${cluster.name}`;
  const blocked: Blocked = {
    rule: 'Quorate does not change a Secret that it did not create',
    evidence: `this cluster stores its password in Secret ${name}, but an unrelated Secret has that name`,
    action: `choose another name for this cluster. If the Secret is meant for it, and Quorate may write to it: ${label}`,
  };
  return { message: blocked.evidence, blocked, requeueAfterMs: 2000 };
};

/** Creates the password. Blocks the cluster instead if the Secret is lost or unusable. */
export const passwordMissing: Situation = {
  reason: 'PasswordMissing',
  decide(world) {
    const fact = factOf(world);
    // The members that run with a password.
    const holders = world.pods.filter(({ config }) => config?.includes(passwordLine)).map(({ name }) => name);
    // The cluster has worked without a password, so it can go on with the last accepted spec.
    const refusesSpec = world.resource.rollout?.hasPassword === false;
    if (fact && !fact.keptFor && world.template.password?.members === true && holders.length === 0) {
      const blocked = secretTaken(world);
      return { message: blocked.evidence, blocked, refusesSpec, requeueAfterMs: 2000 };
    }
    // Clients may use a foreign Secret as it is. But Quorate would have to write to it, to rotate it or to add the members'
    // password.
    const needsWrite =
      fact?.isOutdated || (world.template.password?.members === 'only' && !world.notes?.formed);
    if (fact?.isForeign && needsWrite && holders.length === 0) return { ...foreign(world), refusesSpec };
    // From here on, the Secret is known to be missing.
    if (fact !== null) return undefined;
    // If no client uses the password, members get a new one like any settings change.
    const isNeeded = world.template.password?.members !== 'only';
    if (holders.length > 0 && isNeeded)
      // Restoring the Secret triggers no event.
      return {
        message: 'the password is lost',
        about: holders,
        blocked: secretLost(world, holders),
        requeueAfterMs: 5000,
      };
    if (!world.template.password) return undefined;
    const { missingSecret } = world.facts;
    const ranWithoutPassword =
      world.resource.rollout?.hasPassword === false ||
      (!world.resource.rollout && world.notes?.formed && world.pods.length > 0);
    if (missingSecret !== undefined && ranWithoutPassword) {
      const message = `Secret ${missingSecret} is missing, or has no key "${world.template.password?.secretKey ?? 'password'}", so the members still run without one`;
      return { message, class: 'change', waitsFor: 'user', requeueAfterMs: 2000 };
    }
    const why = 'the password of clients and members';
    return { message: `creating ${why}`, steps: [stepOf(world, 'createPassword', why)], requeueAfterMs: 500 };
  },
};

/** The message of the next stage, by the second password that the Secret has. `first`: it has none. */
const stages = {
  next: 'all members accept the new password, so it becomes the current one',
  previous: 'all members use the new password, so the old one is revoked',
  first: 'rotating the password: members accept both for now',
};

/** In a planned rotation of all credentials, the old password lasts until the last stage. */
const keepsPrevious = ({ rules, notes }: World): boolean =>
  rules.hasTwoPasswords === true &&
  notes?.rotation?.replaces.includes('passwords') === true &&
  !notes.rotation.isImmediate &&
  notes.rotation.stage !== 'Dropping';

/** Advances a rotation by one stage, once all pods have the config of the previous stage. */
export const passwordChanging: Situation = {
  reason: 'PasswordChanging',
  decide(world) {
    const fact = factOf(world);
    const { config } = world.template;
    if (!fact || (fact.other === null && !fact.isOutdated)) return undefined;
    if (fact.other === 'previous' && !fact.isOutdated && keepsPrevious(world)) return undefined;
    if (fact.isForeign) return foreign(world);
    // Outside the maintenance window only the password line is compared, because other settings may wait for the window.
    const comparedPart = (text: string | undefined) => (world.isHeld ? passwordLineIn(text) : text);
    if (world.pods.some((pod) => comparedPart(pod.config) !== comparedPart(config?.text))) return undefined;
    const why = stages[fact.other ?? 'first'];
    return { message: why, steps: [stepOf(world, 'changePassword', why)], requeueAfterMs: 100 };
  },
};

/**
 * For members that always have a password among themselves, and whose clients need one only with `spec.password`. Until the Secret
 * has both passwords (see `passwordReplaced`), the returned world asks for none from clients. After that it has a setting that makes
 * older pods outdated, so turning the clients' password on or off restarts the members.
 */
export function withClientPassword<Where extends World>(world: Where): Where {
  const { template } = world;
  if (template.password?.members !== true) return world;
  const fact = factOf(world);
  if (fact && !fact.keptFor) return { ...world, template: { ...template, password: { members: 'only' } } };
  return { ...world, template: { ...template, settings: { ...template.settings, 'spec.password': true } } };
}

/** Sets or rotates the clients' password in one stage, for a database that cannot accept two for one user. */
export const passwordReplaced: Situation = {
  reason: passwordChanging.reason,
  decide(world) {
    const { rules, spec, facts } = world;
    const fact = factOf(world);
    const template = rules.template(spec);
    const isDue = template.password?.members === true && fact && (fact.isOutdated || !fact.keptFor);
    // Degraded names a missing Secret, and repairs go on meanwhile.
    if (!isDue || facts.missingSecret !== undefined) return undefined;
    if (fact.isForeign) return foreign(world);
    const why = "setting the clients' password";
    // The template is taken from the spec, because `withClientPassword` may have removed the clients' password from the world's.
    const step = stepOf({ ...world, template }, 'changePassword', why, { isDirect: true });
    return { message: why, steps: [step], requeueAfterMs: 100 };
  },
};

/**
 * For a database that stores one password for a user, so that a rotation has one stage. If a fault holds up the change on the
 * server, the drift check makes it (drift/plan.ts): that check pauses only between stages. A rotation that an earlier release began
 * in stages also ends in stages.
 */
export const singlePasswordChanging: Situation = {
  reason: passwordChanging.reason,
  decide(world) {
    const fact = factOf(world);
    const isDirect = fact?.other === null && fact.isOutdated;
    return (isDirect ? passwordReplaced : passwordChanging).decide(world);
  },
};
