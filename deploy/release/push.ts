import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { version } from '../../libs/service/version.ts';
import { assetName, chartsBeside, repositoryProblem, writeChecksums } from './assets.ts';

const usage = `usage: npm run release:push -- [--plain-http HOST:PORT] DIR IMAGE

Pushes the release in DIR: the images of amd64 and arm64 as IMAGE:VERSION, and the chart to "charts" beside IMAGE.
It writes SHA256SUMS again, and prints the digest of the image. It needs skopeo and Helm, both logged in to the registry.
  --plain-http HOST:PORT  reaches IMAGE's registry at this address and without TLS, for a rehearsal`;

const architectures = ['amd64', 'arm64'];

interface Descriptor {
  annotations: Record<string, string>;
  [field: string]: unknown;
}

/** Whatever the programs print goes to standard error, so that standard output has only the digest. */
const run = (program: string, ...args: string[]) => execFileSync(program, args, { stdio: ['ignore', 2, 2] });

/** Unpacks the archives of all architectures into one OCI layout, under one index. Returns the digest of that index. */
function mergeImages(folder: string, reference: string, layout: string): string {
  const manifests = architectures.map((architecture) => {
    const archive = join(folder, assetName(`-${architecture}.oci.tar`));
    if (!existsSync(archive))
      throw new Error(
        `${archive} is missing: run "npm run release -- --only image" on an ${architecture} machine`,
      );
    run('tar', '--extract', '--file', archive, '--directory', layout);
    const [{ annotations, ...manifest }]: [Descriptor] = JSON.parse(
      readFileSync(join(layout, 'index.json'), 'utf8'),
    ).manifests;
    const builtAs = annotations['io.containerd.image.name'];
    if (builtAs !== reference) throw new Error(`${archive} was built as ${builtAs}, not as ${reference}`);
    return manifest;
  });
  const mediaType = 'application/vnd.oci.image.index.v1+json';
  const index = JSON.stringify({ schemaVersion: 2, mediaType, manifests });
  const hash = createHash('sha256').update(index).digest('hex');
  writeFileSync(join(layout, 'blobs/sha256', hash), index);
  const descriptor = { mediaType, digest: `sha256:${hash}`, size: Buffer.byteLength(index) };
  writeFileSync(join(layout, 'index.json'), JSON.stringify({ schemaVersion: 2, manifests: [descriptor] }));
  return descriptor.digest;
}

async function push(folder: string, repository: string, plainHttp: string | undefined): Promise<string> {
  const problem = repositoryProblem(repository);
  if (problem) throw new Error(problem);
  const chart = join(folder, assetName('-chart.tgz'));
  const values = execFileSync('helm', ['show', 'values', chart], { encoding: 'utf8' });
  if (!values.includes(`  repository: ${repository}\n`))
    throw new Error(`${chart} does not pull from ${repository}`);
  const target = plainHttp ? repository.replace(/^[^/]+/, plainHttp) : repository;
  const layout = mkdtempSync(join(tmpdir(), 'quorate-image-'));
  try {
    const digest = mergeImages(folder, `${repository}:${version}`, layout);
    await writeChecksums(folder);
    // The image goes first, so that no published chart names an image that does not exist.
    const copy = [
      'copy',
      '--all',
      '--preserve-digests',
      '--retry-times=3',
      `--dest-tls-verify=${!plainHttp}`,
    ];
    run('skopeo', ...copy, `oci:${layout}`, `docker://${target}:${version}`);
    run('helm', 'push', chart, chartsBeside(target), `--plain-http=${Boolean(plainHttp)}`);
    return digest;
  } finally {
    rmSync(layout, { recursive: true });
  }
}

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { 'plain-http': { type: 'string' } },
  });
  const [folder, repository] = positionals;
  if (folder === undefined || repository === undefined) throw new Error(usage);
  console.log(await push(folder, repository, values['plain-http']));
} catch (error) {
  console.error(messageOf(error));
  process.exitCode = 1;
}
