import { seriesOf, type Versions } from '../../libs/members/spec/version-support.ts';
import { compareVersions } from '../../libs/members/spec/versions.ts';

/** Compares the versions that Quorate names with the tags of an image. Pure. */

/** How an image's tags spell a version: `v` before it, or `-alpine` after it. */
export interface Spelling {
  prefix?: string;
  suffix?: string;
}

/** The releases that have as many numbers as `like`, the oldest first. That leaves out aliases such as `8.2`, and release candidates. */
function releasesIn(tags: string[], like: string, { prefix = '', suffix = '' }: Spelling): string[] {
  const pattern = RegExp(`^${prefix}(${like.replaceAll('.', '\\.').replaceAll(/\d+/g, '\\d+')})${suffix}$`);
  return tags.flatMap((tag) => pattern.exec(tag)?.[1] ?? []).sort(compareVersions);
}

const seriesName = (version: string): string => version.replace(/\.\d+$/, '');

/** What is wrong with one pinned version: its tag is missing, or its series has a newer patch. */
export function patchFindings(version: string, tags: string[], spelling: Spelling): string[] {
  const releases = releasesIn(tags, version, spelling);
  if (!releases.includes(version)) return [`${version} has no tag`];
  const newest = releases.findLast((each) => seriesName(each) === seriesName(version));
  return newest === version ? [] : [`${version} can be raised to ${newest}`];
}

/** The series after the default's that `versions` does not list. */
export function seriesFindings(versions: Versions, tags: string[], spelling: Spelling): string[] {
  const { default: pinned = '' } = versions;
  const unknown = releasesIn(tags, pinned, spelling).filter(
    (each) => compareVersions(each, pinned) > 0 && !seriesOf(versions, each),
  );
  return [...new Set(unknown.map(seriesName))].map((name) => `the series ${name} is not listed`);
}
