import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { digest } from '../../libs/reconciler/digest.ts';
import { cacheFolder } from '../../libs/service/cache.ts';
import { buildGoModule, type GoModule } from '../images/go.ts';
import { installDebianPackages } from '../support/install.ts';

/** Installs pinned packages from the registries, once for each list. */

export interface Packages {
  /** `NAME==VERSION`, into the virtualenv `python`. */
  pip?: string[];
  /** `NAME@VERSION`, into `node_modules`. */
  npm?: string[];
  /** `GROUP:ARTIFACT:VERSION` with their dependencies, into `lib`. `bom` sets the versions of those. */
  maven?: string[];
  bom?: string;
  /** `GROUP:ARTIFACT:VERSION:tar.gz`, unpacked. */
  archive?: string;
  /** `NAME=VERSION` of conda-forge, into `conda`. */
  conda?: string[];
  /** Compiled into `bin`. */
  go?: GoModule;
  /** Debian's packages, onto this machine. */
  debian?: string[];
  /** A command that runs last, in the folder. */
  build?: string[];
}

function dependency(coordinates: string, more = ''): string {
  const [group, artifact, version] = coordinates.split(':');
  const pinned = version ? `<version>${version}</version>` : '';
  return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId>${pinned}${more}</dependency>`;
}

const pomOf = (artifacts: string[], bom: string | undefined): string => `<project>
  <modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>app</artifactId><version>1</version>
  <dependencyManagement><dependencies>${bom ? dependency(bom, '<type>pom</type><scope>import</scope>') : ''}</dependencies></dependencyManagement>
  <dependencies>${artifacts.map((each) => dependency(each)).join('')}</dependencies>
</project>`;

/** Returns the folder. */
export async function install(packages: Packages): Promise<string> {
  const { debian, pip, npm, conda, go, maven, bom, archive, build } = packages;
  const folder = join(cacheFolder('apps'), digest(packages));
  const done = join(folder, 'installed');
  if (existsSync(done)) return folder;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const run = (program = '', ...args: string[]) =>
    promisify(execFile)(program, args, { cwd: folder }).catch((error: { stdout: string; stderr: string }) => {
      throw new Error(`${program} ${args.join(' ')}: ${`${error.stdout}${error.stderr}`.slice(-2000)}`);
    });
  if (debian) await installDebianPackages(debian);
  if (pip) {
    // In the repository's folder, where `.python-version` applies.
    await promisify(execFile)('python3', ['-m', 'venv', join(folder, 'python')]);
    await run('python/bin/pip', 'install', '--disable-pip-version-check', '--no-compile', ...pip);
  }
  if (npm)
    await run('npm', 'install', '--prefix', '.', '--ignore-scripts', '--no-audit', '--no-fund', ...npm);
  if (maven) {
    writeFileSync(join(folder, 'pom.xml'), pomOf(maven, bom));
    await run(
      'mvn',
      '-q',
      '-B',
      'dependency:copy-dependencies',
      '-DincludeScope=runtime',
      '-DoutputDirectory=lib',
    );
  }
  if (archive) {
    await run('mvn', '-q', '-B', 'dependency:copy', `-Dartifact=${archive}`, '-DoutputDirectory=.');
    await run('sh', '-c', 'tar --strip-components=1 -xzf ./*.tar.gz && rm ./*.tar.gz');
  }
  if (conda)
    await run('micromamba', 'create', '-q', '-y', '-p', join(folder, 'conda'), '-c', 'conda-forge', ...conda);
  if (go) await buildGoModule(go, join(folder, 'bin'));
  if (build) await run(...build);
  writeFileSync(done, '');
  return folder;
}
