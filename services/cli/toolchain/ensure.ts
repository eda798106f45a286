import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Servers } from '../../../libs/reconciler/local-programs.ts';
import { download, folderOf, isDownloaded } from './downloads.ts';
import { findPrograms } from './find.ts';
import { installedVersion } from './images.ts';
import { findPrivilege, hasApt, installPackages } from './install.ts';
import { describeMissing, type ProgramName, type ProgramPaths, packagesOf, programs } from './programs.ts';

export interface Ensuring {
  install?: boolean;
  servers?: readonly Servers[];
  /** Asked before sudo installs these packages. If absent, it may. */
  mayUseSudo?(packages: string[]): Promise<boolean>;
  /** Replaces the previous progress text. Empty when the download has finished. */
  progress?(text: string): void;
}

/**
 * Finds the programs and the sandbox's servers, and installs or downloads missing ones if allowed. Throws
 * PROGRAM_MISSING with all that are still missing.
 */
export async function ensurePrograms(
  names: readonly ProgramName[],
  say: (line: string) => void,
  options: Ensuring = {},
): Promise<ProgramPaths> {
  const { install = true, servers = [], progress } = options;
  const paths = await ensurePackages(names, say, options);
  for (const { image, downloads } of servers) {
    const version = Object.keys(downloads?.lists ?? {}).at(-1);
    if (!downloads || version === undefined || isDownloaded(image, downloads, version)) continue;
    if (!install) throw new QuorateError('PROGRAM_MISSING', `${image} ${version}`, { missing: [image] });
    say(`Downloading ${image} ${version} to ${folderOf(image, downloads, version)}`);
    await download(image, downloads, version, ({ done, of, bytes }) =>
      progress?.(done === of ? '' : `${done} of ${of} files, ${Math.ceil(bytes / 1e6)} MB`),
    );
  }
  return paths;
}

async function ensurePackages(
  names: readonly ProgramName[],
  say: (line: string) => void,
  { install = true, servers = [], mayUseSudo = async () => true }: Ensuring,
): Promise<ProgramPaths> {
  const before = await findMissing(names, servers);
  if (before.isComplete) return before.paths;
  const packages = packagesOf(before.missing, before.servers);
  const privilege =
    install && packages.length > 0 && hasApt() ? await findPrivilege(() => mayUseSudo(packages)) : undefined;
  if (privilege === undefined) throw missingError(before);

  say(`Installing from Debian: ${packages.join(', ')} (their services are not started)`);
  const { exitCode, output } = await installPackages(packages, privilege);
  const after = await findMissing(names, servers);
  if (after.isComplete) return after.paths;
  process.stderr.write(output);
  throw missingError(after, exitCode);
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
