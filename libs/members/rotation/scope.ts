import { isGenerated } from '../auth/generated-password.ts';
import type { PasswordFact } from '../auth/password.ts';
import { tenantsIn } from '../facts/tenants.ts';
import type { Rotation } from '../state/rotation.ts';
import { hasOwnCertificate } from '../tls/files.ts';
import type { World } from '../world.ts';

/** Which credentials of a cluster Quorate can replace, and which only their owner can. Pure. */

export const passwordFactOf = ({ facts }: World): PasswordFact | undefined =>
  (facts.password?.ok && facts.password.value) || undefined;

export const hasOwnCa = (world: World): boolean =>
  world.spec.tls !== undefined && !world.resource.issuer && hasOwnCertificate(world);

const hasClientPassword = (world: World): boolean =>
  passwordFactOf(world) !== undefined && world.template.password?.members !== 'only';

const hasMembersPassword = (world: World): boolean =>
  passwordFactOf(world) !== undefined && world.template.password?.members !== undefined;

function whyMembersPasswordStays(world: World): string | undefined {
  if (passwordFactOf(world)?.isForeign) return 'Quorate did not create its Secret';
  if (!world.rules.rotatesMembersPassword) return 'the engine cannot change it';
  const isNeeded = world.rules.membersPasswordNeedsCa?.(world.template) === true;
  return isNeeded && !hasOwnCa(world) ? "it can change only under TLS with the cluster's own CA" : undefined;
}

const hasGeneratedPassword = (world: World): boolean => {
  const { password, users = [] } = world.template;
  const isDefaultGenerated = password !== undefined && password.secret === undefined;
  const isAnyGenerated = users.some((user) =>
    user.origin ? !user.hasGivenPassword : user.isOwn || isGenerated(user),
  );
  return (
    hasClientPassword(world) && ((isDefaultGenerated && !passwordFactOf(world)?.isForeign) || isAnyGenerated)
  );
};

export const replaceableIn = (world: World): Rotation['replaces'] => [
  ...(hasGeneratedPassword(world) ? (['passwords'] as const) : []),
  ...(hasMembersPassword(world) && !whyMembersPasswordStays(world) ? (['members'] as const) : []),
  ...(hasOwnCa(world) ? (['ca'] as const) : []),
];

/** Each credential that a rotation leaves valid, with the reason. */
export function notReplacedIn(world: World): string[] {
  const { template, facts, resource } = world;
  const { secret } = template.password ?? {};
  const why = hasMembersPassword(world) && whyMembersPasswordStays(world);
  const users = [
    ...(template.users ?? []).filter((user) => !user.origin && !user.isOwn && !isGenerated(user)),
    ...tenantsIn(facts).users.flatMap(({ user }) => (user.hasGivenPassword ? user : [])),
  ];
  const isUnmanaged = passwordFactOf(world)?.isForeign || !template.password;
  const hasOthersCertificate = (resource.issuer ?? template.tls) !== undefined && !hasOwnCa(world);
  return [
    ...(secret === undefined ? [] : [`the password in your Secret ${secret}`]),
    ...(secret === undefined && hasClientPassword(world) && isUnmanaged
      ? ["the default user's password, which the spec does not manage"]
      : []),
    ...users.map(({ name, secret: given }) =>
      given === undefined ? `the external password of ${name}` : `the password of ${name} in Secret ${given}`,
    ),
    ...(why ? [`the members' password, because ${why}`] : []),
    ...(hasOthersCertificate ? ['the certificate and its CA, which Quorate does not issue'] : []),
  ];
}
