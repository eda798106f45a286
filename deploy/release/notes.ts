import { readFileSync } from 'node:fs';
import { version } from '../../libs/service/version.ts';
import { chartsBeside } from './assets.ts';

/** `node deploy/release/notes.ts TAG IMAGE URL`: checks that TAG is this version's, and prints the release notes. URL is the repository's. */

function fail(problem: string): never {
  console.error(problem);
  process.exit(1);
}

const [tag, repository, url = fail('usage: node deploy/release/notes.ts TAG IMAGE URL')] =
  process.argv.slice(2);
if (tag !== `v${version}`)
  fail(`the tag is ${tag}, but package.json has the version ${version}: the tag must be v${version}`);

const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');
const section = changelog.split(/^## /m).find((each) => each.startsWith(`${version}\n`));
const [highlights = ''] = (section ?? fail(`CHANGELOG.md has no section ${version}`))
  .slice(version.length)
  .split(/^### /m);
const files = `${url}/blob/${tag}`;

console.log(`${highlights.trim().replaceAll(/\]\((?!https?:)/g, `](${files}/`)}

Read [the changelog](${files}/CHANGELOG.md) before you upgrade. To install:

\`\`\`sh
helm install quorate ${chartsBeside(repository ?? '')}/quorate --version ${version} --namespace quorate --create-namespace
npm install --global ${url}/releases/download/${tag}/quorate-${version}.tgz
\`\`\``);
