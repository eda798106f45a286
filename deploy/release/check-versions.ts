import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { officialImages, versions } from '../../libs/engines/versions.ts';
import { patchFindings, seriesFindings } from './newer-versions.ts';

/** `npm run release:versions`: asks the registries whether the default versions are current, and exits with 1 if not. It needs skopeo. */

const alpine = { suffix: '-alpine' };

const tagsOf = (repository: string): string[] =>
  JSON.parse(
    execFileSync('skopeo', ['list-tags', `docker://${repository}`], { encoding: 'utf8', maxBuffer: 2 ** 26 }),
  ).Tags;

const ofEngines = Object.entries(officialImages).flatMap(([name, { repository, ...spelling }]) => {
  const [known, tags] = [versions[name as keyof typeof officialImages], tagsOf(repository)];
  const findings = [
    ...patchFindings(known.default, tags, spelling),
    ...seriesFindings(known, tags, spelling),
  ];
  return findings.map((finding) => `libs/engines/versions.ts, ${known.product}: ${finding}`);
});

const values = parse(readFileSync(new URL('../helm/quorate/values.yaml', import.meta.url), 'utf8'));
const ofChart = ['nats', 'redis'].flatMap((name) => {
  const { repository, tag }: { repository: string; tag: string } = values[name].image;
  const findings = patchFindings(tag.replace(alpine.suffix, ''), tagsOf(repository), alpine);
  return findings.map((finding) => `deploy/chart/server-values.ts, ${name}: ${finding}`);
});

const findings = [...ofEngines, ...ofChart];
console.log(findings.join('\n') || 'Every default version is the newest of its series.');
process.exitCode = findings.length > 0 ? 1 : 0;
