import { versions } from '../../libs/engines/versions.ts';
import type { Series, Versions } from '../../libs/members/spec/version-support.ts';

/** docs/reference/versions.md. Pure. */
export const versionsMarkdown = (): string =>
  [introduction, ...Object.values<Versions>(versions).map(sectionOf)].join('\n');

const introduction = `<!-- Generated from libs/engines/versions.ts by "npm run generate". -->
# Supported versions

This page lists the database versions that Quorate knows, with their defaults and upgrade paths.
Quorate runs any version that a CRD accepts. The condition \`VersionSupported\` and \`quorate status\` warn about an end-of-life version.
The condition is \`Unknown\` for a series that is not listed here.

A resource without \`spec.version\` gets the default when it is created, and keeps it. \`kubectl replace\`, or applying a deleted
cluster again, gives it the current default. So set \`spec.version\` in production.

"Upgrades from" is the oldest version that can be upgraded to the series in one step.
"Tested" means that a cluster of that version was created, written to and read back, with [a stand-in for its image](../development/testing.md#test-images).
`;

function sectionOf({ product, default: first, upgrades, series }: Versions): string {
  const rows = series.map(
    (each) =>
      `| ${each.name}${each.isLts ? ' LTS' : ''} | ${endOf(each)} | ${each.upgradesFrom ?? '–'} | ${each.tested?.join(', ') ?? '–'} |`,
  );
  const head = ['| Series | End of life | Upgrades from | Tested |', '|---|---|---|---|'];
  return [
    `## ${product}`,
    '',
    `${first ? `Default: ${first}. ` : ''}${upgrades}`,
    '',
    ...head,
    ...rows,
    '',
  ].join('\n');
}

const endOf = ({ endOfLife }: Series): string => (endOfLife === true ? 'ended' : (endOfLife ?? '–'));
