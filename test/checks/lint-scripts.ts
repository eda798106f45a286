import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { includeLine } from '../../libs/members/scripts/load.ts';
import { installLinters } from '../support/install.ts';

/** Runs shellcheck and ruff on the scripts that pods run, and on those of the test clusters and CI. */

const { shellcheck, ruff } = await installLinters();
const [shell, python] = [globSync('libs/**/*.sh'), globSync('libs/**/*.py')];
const [testShell, testPython] = [
  globSync(['test/kubernetes/**/*.sh', '.ci/run']),
  globSync('test/{kubernetes,apps}/**/*.py'),
];

// An included file is checked as part of each script that includes it, where its variables are set and used.
const included = shell.flatMap((path) =>
  [...readFileSync(path, 'utf8').matchAll(includeLine)].map(([, target]) => target),
);
const whole = shell.filter((path) => !included.includes(path));

const passes = (program: string, ...args: string[]): boolean =>
  spawnSync(program, args, { stdio: 'inherit' }).status === 0;

const shellcheckFlags = ['--norc', '--external-sources', '--format=gcc'];
const ruffFlags = ['check', '--isolated', '--no-cache', '--quiet', '--select=E4,E7,E9,F,B'];

const results = [
  passes(shellcheck, ...shellcheckFlags, '--check-sourced', ...whole),
  passes(shellcheck, ...shellcheckFlags, '--source-path=SCRIPTDIR', ...testShell),
  passes(ruff, ...ruffFlags, '--target-version=py38', ...python),
  passes(ruff, ...ruffFlags, '--target-version=py314', ...testPython),
];
if (results.includes(false)) process.exit(1);
console.log(`${[shell, python, testShell, testPython].flat().length} scripts pass shellcheck and ruff`);
