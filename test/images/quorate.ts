import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { configOf } from '../../deploy/image/oci.ts';
import { withDebianLibraries } from '../../deploy/image/system.ts';
import { version } from '../../libs/service/version.ts';
import { checkoutOf } from '../compat/releases.ts';
import { type Ctr, hasImage, importImage } from './import.ts';

const run = promisify(execFile);

/** The image in the chart's defaults. */
export const quorateImage = `docker.io/library/quorate:${version}`;

/** The same with another version number, to upgrade to. */
const nextQuorateImage = 'docker.io/library/quorate:next';

const allHave = async (nodes: Ctr[], reference: string, digest: string): Promise<boolean> =>
  (await Promise.all(nodes.map((ctr) => hasImage(ctr, reference, digest)))).every(Boolean);

/** Identifies the files that the image is built from. Undefined unless all are committed. */
async function sourceDigest(): Promise<string | undefined> {
  const git = async (...args: string[]): Promise<string> =>
    (await run('git', [...args, '--', '.', ':!test', ':!docs', ':!*.md'])).stdout;
  if ((await git('status', '--porcelain').catch(() => 'no repository')) !== '') return undefined;
  return createHash('sha256')
    .update(await git('ls-files', '--stage'))
    .digest('hex');
}

/** Builds Quorate's image from the checkout in a new folder, as the Dockerfile does, and imports it. */
export async function importQuorate(nodes: Ctr[], root: string, withNext: boolean): Promise<string> {
  const digest = await sourceDigest();
  if (digest && !withNext && (await allHave(nodes, quorateImage, digest))) return 'cached';
  await run(process.execPath, ['deploy/image/rootfs.ts', root]);
  const config = configOf(await readFile('deploy/Dockerfile', 'utf8'));
  await importImage(nodes, { reference: quorateImage, root, config }, digest);
  if (!withNext) return 'built';
  const path = join(root, 'app/package.json');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), version: '9999.0.0' }));
  await importImage(nodes, { reference: nextQuorateImage, root, config });
  return 'built';
}

/** The image of an earlier release, built by that release's own code. Its tag is the commit. */
export async function importRelease(nodes: Ctr[], root: string, commit: string): Promise<string> {
  const reference = `docker.io/library/quorate:${commit}`;
  if (await allHave(nodes, reference, commit)) return 'cached';
  const cwd = checkoutOf(commit);
  // The image gets the Node that builds it. The first two releases bring none of their own.
  const ownNode = join(cwd, `node_modules/node-linux-${process.arch}/bin/node`);
  await run(existsSync(ownNode) ? ownNode : process.execPath, ['deploy/image/rootfs.ts', root], {
    cwd,
    env: withDebianLibraries(),
  });
  const config = configOf(await readFile(join(cwd, 'deploy/Dockerfile'), 'utf8'));
  await importImage(nodes, { reference, root, config }, commit);
  return 'built';
}
