import type { Servers } from '../../../libs/engine/servers.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { download, downloadBytes, folderOf, isDownloaded } from './downloads.ts';
import { findPrograms } from './find.ts';
import { installedVersion } from './images.ts';
import { findPrivilege, hasApt, installPackages } from './install.ts';
import { describeMissing, type ProgramName, type ProgramPaths, packagesOf, programs } from './programs.ts';

/**
 * Finds all the programs, and the servers that the sandbox is to run, and installs or downloads what is missing where that is
 * allowed, after saying so. Throws PROGRAM_MISSING with one list of all that is still missing.
 */
export async function ensurePrograms(
  names: readonly ProgramName[],
  say: (line: string) => void,
  { install = true, servers = [] }: { install?: boolean; servers?: readonly Servers[] } = {},
): Promise<ProgramPaths> {
  const paths = await ensurePackages(names, say, { install, servers });
  for (const { image, downloads } of servers) {
    const version = Object.keys(downloads?.lists ?? {}).at(-1);
    if (!downloads || version === undefined || isDownloaded(image, downloads, version)) continue;
    if (!install) throw new QuorateError('PROGRAM_MISSING', `${image} ${version}`, { missing: [image] });
    const bytes = await downloadBytes(downloads, version);
    const size = bytes === undefined ? '' : ` (${Math.ceil(bytes / 1e6)} MB)`;
    say(`Downloading ${image} ${version}${size} to ${folderOf(image, downloads, version)}`);
    await download(image, downloads, version);
  }
  return paths;
}

async function ensurePackages(
  names: readonly ProgramName[],
  say: (line: string) => void,
  { install, servers }: { install: boolean; servers: readonly Servers[] },
): Promise<ProgramPaths> {
  const before = await findMissing(names, servers);
  if (before.isComplete) return before.paths;
  const packages = packagesOf(before.missing, before.servers);
  const privilege = install && packages.length > 0 && hasApt() ? await findPrivilege() : undefined;
  if (privilege === undefined) throw missingError(before);

  say(`Installing from Debian: ${packages.join(', ')} (their services are not started)`);
  const exitCode = await installPackages(packages, privilege);
  const after = await findMissing(names, servers);
  if (!after.isComplete) throw missingError(after, exitCode);
  return after.paths;
}

interface Missing {
  missing: readonly ProgramName[];
  servers: readonly Servers[];
}

async function findMissing(names: readonly ProgramName[], wanted: readonly Servers[]) {
  const [{ paths, missing }, versions] = await Promise.all([
    findPrograms(names),
    Promise.all(wanted.map(installedVersion)),
  ]);
  const servers = wanted.filter((_, index) => versions[index] === undefined);
  return { paths, missing, servers, isComplete: missing.length + servers.length === 0 };
}

function missingError({ missing, servers }: Missing, aptExitCode = 0): QuorateError {
  const apt = aptExitCode === 0 ? '' : ` (apt-get failed with exit code ${aptExitCode}, see above)`;
  const commands = [...missing.map((name) => programs[name].command), ...servers.map(({ image }) => image)];
  return new QuorateError(
    'PROGRAM_MISSING',
    `${commands.join(', ')}${apt}\n${describeMissing(missing, servers)}`,
    { missing: commands },
  );
}
