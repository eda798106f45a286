import { readdirSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { version } from '../../libs/service/version.ts';
import { digestOf } from '../image/oci.ts';

/** The files of a release. */

export const assetName = (ending: string): string => `quorate-${version}${ending}`;

/** The name in the repository's own chart and manifests, in full. No registry has it. */
export const unpublished = 'docker.io/library/quorate';

/** Where the chart is published: in `charts`, beside the repository of the image. */
export const chartsBeside = (repository: string): string => `oci://${posix.dirname(repository)}/charts`;

/** Why this is no repository of an image, if it is none. */
export const repositoryProblem = (repository: string): string | undefined =>
  /^[a-z0-9.-]+(:\d+)?(\/[a-z0-9]+([._-]+[a-z0-9]+)*)+$/.test(repository)
    ? undefined
    : `IMAGE must be REGISTRY/PATH in lower case and without a tag, such as registry.example/team/quorate, not "${repository}"`;

export async function writeChecksums(folder: string): Promise<void> {
  const names = readdirSync(folder).filter((name) => name !== 'SHA256SUMS');
  const lines = names
    .sort()
    .map(async (name) => `${(await digestOf(join(folder, name))).replace('sha256:', '')}  ${name}\n`);
  writeFileSync(join(folder, 'SHA256SUMS'), (await Promise.all(lines)).join(''));
}
