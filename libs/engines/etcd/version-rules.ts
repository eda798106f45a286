import { seriesOf } from '../../members/spec/version-support.ts';
import {
  compareMinors,
  compareVersions,
  lowestVersion,
  minorOf,
  partsOf,
} from '../../members/spec/versions.ts';
import type { Blocked } from '../../reconciler/contract.ts';
import { versions } from '../versions.ts';
import type { Member, Membership } from './topology.ts';

/** In these, members may come to differ after a crash, and nobody notices (etcd blog, 2022, "Data inconsistency"). */
const isUnsafe = (version: string): boolean =>
  compareVersions(version, '3.5.0') >= 0 && compareVersions(version, '3.5.3') < 0;

/**
 * Which version a cluster may be brought to. etcd's cluster version is the lowest minor version of all its members,
 * rises by itself when the last member has been upgraded, and never falls; a member that is older than it refuses to
 * start. So within a minor version everything goes, one minor version forward at a time, and back only while a member
 * has not been upgraded (etcd documentation, "Upgrade etcd from 3.4 to 3.5": upgrade checklists, mixed versions,
 * downgrade; https://etcd.io/docs/v3.5/upgrades/upgrade_3_5/).
 */
export function refusalOf(membership: Membership, wanted: string): Blocked | undefined {
  const oldest = lowestVersion(membership.voters.flatMap((voter) => versionsOf(voter)));
  // What the cluster's version may be at most: that of the member which is the oldest, if each is as new as can be.
  const reached = lowestVersion(membership.voters.flatMap((voter) => newestOf(voter) ?? []));
  if (oldest === undefined || reached === undefined) return undefined;
  if (partsOf(wanted).major !== partsOf(oldest).major) return refusal.otherMajor(wanted, oldest);
  if (isUnsafe(wanted)) return refusal.unsafe(wanted, oldest);
  if (compareMinors(wanted, reached) < 0) return refusal.back(wanted, reached);
  if (partsOf(wanted).minor > partsOf(oldest).minor + 1) return refusal.skip(wanted, oldest);
  const least = seriesOf(versions.etcd, wanted)?.upgradesFrom;
  if (least !== undefined && compareVersions(oldest, least) < 0)
    return refusal.unprepared(wanted, oldest, least);
  return undefined;
}

/**
 * What a member may be: what it says. One that does not answer is what it was last changed to, and one that is about
 * to restart is both.
 */
function versionsOf({ runs, assigned, changing }: Member): string[] {
  if (runs === undefined) return assigned === undefined ? [] : [assigned];
  return changing && assigned !== undefined ? [runs, assigned] : [runs];
}

const newestOf = (member: Member): string | undefined => versionsOf(member).toSorted(compareVersions).at(-1);

const refusal = {
  otherMajor: (wanted: string, present: string): Blocked => ({
    rule: 'a running etcd is only changed within its major version',
    evidence: `members run ${present}, and ${wanted} is another major version`,
    action: `set spec.version to a version of ${partsOf(present).major}`,
  }),
  back: (wanted: string, present: string): Blocked => ({
    rule: 'etcd never goes back across a minor version once all its members have been upgraded',
    evidence: `all members run ${minorOf(present)} or later, and so the cluster itself, and ${wanted} would refuse to start in it`,
    action: `set spec.version to ${present}; for an older one restore a snapshot of then into a new cluster`,
  }),
  unprepared: (wanted: string, present: string, least: string): Blocked => ({
    rule: `etcd is upgraded to ${minorOf(wanted)} from ${least} or later`,
    evidence: `members run ${present}, and etcd does not support a rolling upgrade from that to ${wanted}`,
    action: `set spec.version to ${least} first, or a later ${minorOf(least)}, and go on when that is reached`,
  }),
  unsafe: (wanted: string, present: string): Blocked => ({
    rule: 'no etcd is brought to a version that is known to lose data',
    evidence: `members run ${present}, and with ${wanted} they may come to differ after a crash, unnoticed`,
    action: 'set spec.version to 3.5.3 or later',
  }),
  skip: (wanted: string, present: string): Blocked => ({
    rule: 'etcd is upgraded one minor version at a time',
    evidence: `members run ${present}, and ${wanted} is more than one minor version ahead`,
    action: `set spec.version to a version of ${partsOf(present).major}.${partsOf(present).minor + 1} first, and go on when that is reached`,
  }),
};

/** From this version on, the image has an `etcdutl` that lets a restored member go on with a higher revision. */
export const bumpsSince = '3.5.16';

export const bumpsRevision = (version: string): boolean =>
  compareVersions(version.replace(/^v/, ''), bumpsSince) >= 0;
