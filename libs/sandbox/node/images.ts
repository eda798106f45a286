import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { Waiting } from './spec.ts';

/** What runs when a container names an image: programs of this machine, or a root file system beside it. */
export interface Image {
  /** The folder that becomes the container's `/`. */
  root: string;
  /** Programs put in front of the container's PATH: name → file on this machine. */
  programs: Record<string, string>;
  /** Extra host folders: container path → host path. */
  folders?: Record<string, string>;
  /** Defaults to root. */
  user?: number;
}

/** The images that a sandbox offers: `<name>:<version>` → image. A container that names no command runs `<name>`. */
export type ImageTable = Map<string, Image>;

/** A resolved image. */
export interface FoundImage extends Image {
  /** What runs when the container names no command. */
  command?: string[];
  /** What really runs, for the pod's annotation, e.g. `nginx 1.26.3`; none where it is just the machine's programs. */
  runs?: string;
}

/** `registry.example/nginx:v1.26.3@sha256:…` → name `nginx`, version `1.26.3` (`latest` where none is named). */
export function parseReference(reference: string): { name: string; version: string } {
  const last = reference.split('@')[0]?.split('/').at(-1) ?? '';
  const [name = '', tag = 'latest'] = last.split(':');
  return { name, version: tag.replace(/^v(?=\d)/, '') };
}

/** This image never exists, so that pull failures can be tried out. */
const absentImage = 'none';

/**
 * Resolves a reference to the exact version, or else to the only image of that name, or else to the machine's programs,
 * which needs a command. If a name has several versions, only those exist, as in a registry. Throws `Waiting` if
 * nothing fits.
 */
export function findImage(table: ImageTable, reference: string, hasCommand: boolean): FoundImage {
  const { name, version } = parseReference(reference);
  if (name === absentImage) throw new Waiting('ImagePullBackOff', `Back-off pulling image "${reference}"`);
  const offered = [...table.keys()].filter((key) => key.startsWith(`${name}:`)).sort();
  // What follows the number names a build: `2.9.10-alpine`.
  const exact = [version, version.replace(/(?<=^\d+\.\d+\.\d+)-.*/, '')].map((each) => `${name}:${each}`);
  const key = offered.length === 1 ? offered[0] : exact.find((each) => table.has(each));
  const known = table.get(key ?? '');
  if (known) return { ...known, command: [name], runs: key?.replace(':', ' ') ?? '' };
  if (offered.length > 0) {
    const message = `image "${reference}" is not found: the sandbox has ${offered.join(', ')}`;
    throw new Waiting('ImagePullBackOff', message);
  }
  if (hasCommand) return { root: '/', programs: {} };
  const why = 'the sandbox pulls no images: name a command that this machine has, or start it with --image';
  throw new Waiting('ImagePullBackOff', `cannot run image "${reference}": ${why}`);
}

/** The file of a program: named in the environment by its upper-case name, else the first of PATH. */
export function findProgram(
  name: string,
  environment: Record<string, string | undefined>,
): string | undefined {
  const given = environment[name.toUpperCase()];
  if (given) return given;
  const folders = (environment['PATH'] ?? '').split(':').filter((folder) => folder.startsWith('/'));
  return folders.map((folder) => join(folder, name)).find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    // Not there or not executable: not a program we can run.
    return false;
  }
}
