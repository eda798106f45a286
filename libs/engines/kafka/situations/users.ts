import type { Decided, Situation } from '../../../members/index.ts';
import { accessChanged } from '../../../members/situations/users.ts';
import { hasBegun } from '../../../members/state.ts';
import { certificateIn, ownCertificate } from '../../../members/tls/certificates.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import type { ChangeRights, SetPassword } from '../steps/index.ts';
import type { World } from '../topology.ts';
import { app, certificateUser, rightsChange } from '../users.ts';
import { takenBy } from '../users-migration.ts';

/** Users are in Kafka itself, which tells of them as soon as the member that leads asks for passwords. */

const saidIn = ({ facts: { access } }: World) => (access?.ok ? access.value : undefined);

/** Members that ask who somebody is know each other by the subject of their certificate. */
export function whyStrange(world: World): Decided | undefined {
  const files = ownCertificate(world.cluster.name);
  const subject = certificateIn(world, files)?.subject;
  if (subject === undefined || !takenBy(world.template)) return undefined;
  const evidence = `the subject of certificate ${files.secret} is "${subject}"`;
  const blocked: Blocked = {
    rule: 'with users, no member begins that the others would refuse',
    evidence,
    action: `have the issuer make it "${certificateUser(files)}" and nothing else; or, if you have only just added spec.users, remove it`,
  };
  return { message: evidence, blocked, requeueAfterMs: 10_000 };
}

export const memberStrange: Situation<World> = {
  reason: 'MemberStrange',
  decide: (world) => (hasBegun(world.notes) ? undefined : whyStrange(world)),
};

export const passwordSet: Situation<World> = {
  reason: 'PasswordSet',
  decide(world) {
    const { overview, facts } = world;
    const said = saidIn(world);
    const version = facts.password?.ok ? facts.password.value?.version : undefined;
    if (!overview || !said || version === undefined || said.app === version) return undefined;
    const why = `clients come as "${app}", with the password of now`;
    const args: SetPassword = { ...overview.place, version };
    return { message: why, steps: [{ step: 'setPassword', why, args }], requeueAfterMs: 200 };
  },
};

export const usersChanged = accessChanged<World>((world) => {
  const said = saidIn(world);
  return said && world.overview && { name: 'users', access: said.access, place: world.overview.place };
});

/** All members run as they are to, so the one that leads should tell. No event says when it does. */
export const usersUnread: Situation<World> = {
  reason: 'UsersUnread',
  decide({ spec, facts: { access } }) {
    if (!spec.users || !access || access.ok) return undefined;
    const message = `Kafka does not tell which users it has, so nothing is changed about them: ${access.error}`;
    return { message, requeueAfterMs: 2000 };
  },
};

export const rightsChanged: Situation<World> = {
  reason: 'RightsChanged',
  decide(world) {
    const { overview, spec } = world;
    const said = saidIn(world);
    const change = said && rightsChange(spec.users ?? [], said);
    if (!overview || !change) return undefined;
    const names = [...change.given, ...change.taken].map((right) => right.replace(/ .*/, ''));
    const why = `what ${[...new Set(names)].sort().join(', ')} may do is as the spec has it`;
    const args: ChangeRights = { ...overview.place, ...change };
    return { message: why, steps: [{ step: 'changeRights', why, args }], requeueAfterMs: 200 };
  },
};
