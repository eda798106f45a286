/** Versions of databases, e.g. "3.5.16". What follows the patch number names a build and is no other version. */

/** Orders versions by major, minor and patch number. */
export const compareVersions = (a: string, b: string): number =>
  compareMinors(a, b) || partsOf(a).patch - partsOf(b).patch;

/** Orders versions by major and minor number. */
export function compareMinors(a: string, b: string): number {
  const [left, right] = [partsOf(a), partsOf(b)];
  return left.major - right.major || left.minor - right.minor;
}

export const isSameVersion = (a: string, b: string): boolean => compareVersions(a, b) === 0;

/** `undefined` for an empty list. */
export const lowestVersion = (versions: string[]): string | undefined =>
  versions.toSorted(compareVersions)[0];

export function partsOf(version: string): { major: number; minor: number; patch: number } {
  const [major = 0, minor = 0, patch = 0] = version.split(/[.+-]/, 3).map(Number);
  return { major, minor, patch };
}

/** "3.5" */
export const minorOf = (version: string): string => `${partsOf(version).major}.${partsOf(version).minor}`;

/** As `isSameVersion`, where a version may be a whole image with its tag. */
export const isSameRelease = (one: string, other: string): boolean =>
  one === other || (/^\d/.test(one) && /^\d/.test(other) && isSameVersion(one, other));

/** The first numbers of a version: "17" of "17.12" with one part. */
export const seriesPrefix = (version: string, parts: number): string =>
  version.split(/[.+-]/, parts).join('.');
