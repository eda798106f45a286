import { memberNumber, recordNotes, type Situation } from '../../../members/index.ts';
import { backToAnnotation } from '../../../members/state.ts';
import { deletePod } from '../../../members/steps/plan.ts';
import { keepClaim } from '../../../members/storage/keep-until.ts';
import { takeClaim } from '../../../members/storage/pvc-retention.ts';
import type { World } from '../topology.ts';
import { majorOf, refused } from './upgrade.ts';

/** After an upgrade to another major version, a person may go back to the data of before. */

/** The claims of before the upgrade, if that of the one who led is among them. */
function claimsBefore({ facts, notes, cluster }: World) {
  const before = notes?.before;
  if (!before || !facts.claims.ok) return [];
  const found = facts.claims.value.filter(
    ({ name, deleting, ownerUid, keepUntilMs }) =>
      !deleting &&
      before.members.includes(memberNumber(cluster.name, name) ?? -1) &&
      (ownerUid === cluster.uid || (ownerUid === null && keepUntilMs === null)),
  );
  return found.some(({ uid }) => uid === before.leader.claim) ? found : [];
}

const mayGoBack = (world: World): boolean =>
  majorOf(world.askedVersion) === majorOf(world.notes?.before?.version ?? '') &&
  majorOf(world.askedVersion) < majorOf(world.template.version) &&
  claimsBefore(world).length > 0;

/** A person says that what was written since the upgrade may be given up. It is not even then: these volumes stay, too. */
export const goingBack: Situation<World> = {
  reason: 'GoingBack',
  decide(world) {
    const { notes, askedVersion, resource, pods, claims, former, cluster } = world;
    const before = notes?.before;
    if (!before || resource.backTo !== askedVersion || !mayGoBack(world)) return undefined;
    const why = `it goes back to version ${before.version}, and to its data`;
    const present = [...pods, ...former.pods];
    const aside = claimsBefore(world).filter(({ ownerUid }) => ownerUid !== cluster.uid);
    const waits = { about: present.map(({ name }) => name), requeueAfterMs: 500 };
    if (present.length > 0)
      return {
        message: `${why}: first its members end`,
        steps: present
          .filter(({ deleting }) => !deleting)
          .map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`)),
        ...waits,
      };
    if (claims.length > 0 || aside.length > 0)
      return {
        message: `${why}: volumes are changed`,
        steps: [
          ...claims.map((claim) =>
            keepClaim(claim, null, `it has the data of version ${notes.version}`, true),
          ),
          ...aside.map((claim) => takeClaim(world, claim, undefined, why)),
        ],
        ...waits,
      };
    const { before: _before, leader: last, ...rest } = notes;
    const after = {
      ...rest,
      version: before.version,
      leader: { ...before.leader, followers: {} },
      // Its servers still keep their log for it.
      successor: {
        number: memberNumber(cluster.name, last?.name ?? '') ?? 0,
        version: notes.version,
        of: before.leader.claim,
      },
    };
    const steps = [recordNotes(world, after, why, { [backToAnnotation]: null })];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/** What one major version has written no other can read. */
export const versionRefused: Situation<World> = {
  reason: 'VersionRefused',
  decide(world) {
    const { askedVersion, template, notes, cluster, rules } = world;
    const major = majorOf(template.version);
    if (majorOf(askedVersion) >= major) return undefined;
    const stays = `set spec.version to a version of ${major}`;
    if (mayGoBack(world) && notes?.before) {
      const since = new Date(notes.before.atMs).toISOString();
      return refused(
        `version ${askedVersion} has the data of ${since}, and nothing that was written since`,
        `${stays}; or, to go back to that data: kubectl annotate ${rules.resource.plural} ${cluster.name} ${backToAnnotation}=${askedVersion}`,
        'what was written is given up only when a person says so',
      );
    }
    return refused(
      `its data is of version ${major}, and ${askedVersion} cannot read it`,
      stays,
      'a member never begins with data that it cannot read',
    );
  },
};
