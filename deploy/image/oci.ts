import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { mkdir, mkdtemp, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { createGzip } from 'node:zlib';

const run = promisify(execFile);

export interface Image {
  /** With registry and tag. */
  reference: string;
  /** The folder of its file system. */
  root: string;
  /** As in the OCI image specification. */
  config: object;
  labels?: Record<string, string>;
  /** By default, this machine's. */
  architecture?: string;
}

export const architecture = process.arch === 'x64' ? 'amd64' : process.arch;

/** Writes an OCI archive of one layer, which `docker load`, `ctr images import` and `skopeo copy oci-archive:` read. */
export async function writeOciArchive(archive: string, image: Image, compression?: 'gzip'): Promise<void> {
  const { reference, root, config, labels } = image;
  const work = await mkdtemp(`${archive}.`);
  try {
    await mkdir(join(work, 'blobs/sha256'), { recursive: true });
    const scratch = join(work, 'blob');
    const addFile = async (mediaType: string, file: string) => {
      const [digest, { size }] = await Promise.all([digestOf(file), stat(file)]);
      await rename(file, join(work, 'blobs', digest.replace(':', '/')));
      return { mediaType: `application/vnd.oci.image.${mediaType}`, digest, size };
    };
    const addJson = (mediaType: string, value: object) =>
      writeFile(scratch, JSON.stringify(value)).then(() => addFile(mediaType, scratch));

    await run('tar', ['--sort=name', '--mtime=@0', '--numeric-owner', '-C', root, '-cf', scratch, '.']);
    const diffId = compression && (await digestOf(scratch));
    if (compression)
      await pipeline(createReadStream(scratch), createGzip(), createWriteStream(`${scratch}.gz`));
    const layer = await (compression
      ? addFile('layer.v1.tar+gzip', `${scratch}.gz`)
      : addFile('layer.v1.tar', scratch));
    const platform = { architecture: image.architecture ?? architecture, os: 'linux' };
    const rootfs = { type: 'layers', diff_ids: [diffId ?? layer.digest] };
    const manifest = await addJson('manifest.v1+json', {
      schemaVersion: 2,
      mediaType: 'application/vnd.oci.image.manifest.v1+json',
      config: await addJson('config.v1+json', { ...platform, config: { ...config, Labels: labels }, rootfs }),
      layers: [layer],
    });
    const annotations = {
      'io.containerd.image.name': reference,
      'org.opencontainers.image.ref.name': reference.slice(reference.lastIndexOf(':') + 1),
    };
    const index = { schemaVersion: 2, manifests: [{ ...manifest, platform, annotations }] };
    await writeFile(join(work, 'index.json'), JSON.stringify(index));
    await writeFile(join(work, 'oci-layout'), JSON.stringify({ imageLayoutVersion: '1.0.0' }));
    await run('tar', ['-C', work, '-cf', archive, 'oci-layout', 'index.json', 'blobs']);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

export async function digestOf(file: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(file), hash);
  return `sha256:${hash.digest('hex')}`;
}

/** What the last stage of a Dockerfile sets. Pure. */
export function configOf(dockerfile: string): {
  User: string;
  Env: string[];
  WorkingDir: string;
  Entrypoint: string[];
} {
  const lines = dockerfile.slice(dockerfile.lastIndexOf('\nFROM ')).split('\n');
  const all = (instruction: string): string[] =>
    lines
      .filter((line) => line.startsWith(`${instruction} `))
      .map((line) => line.slice(instruction.length + 1));
  return {
    User: all('USER').at(-1) ?? '',
    Env: all('ENV').flatMap((line) => line.split(' ')),
    WorkingDir: all('WORKDIR').at(-1) ?? '/',
    Entrypoint: JSON.parse(all('ENTRYPOINT').at(-1) ?? '[]') as string[],
  };
}
