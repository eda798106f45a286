import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { includeLine } from '../../libs/members/scripts/load.ts';
import { installLinters } from '../support/install.ts';

/** Runs shellcheck and ruff on the scripts that pods run. */

const { shellcheck, ruff } = await installLinters();
const [shell, python] = [globSync('libs/**/*.sh'), globSync('libs/**/*.py')];

// An included file is checked as part of each script that includes it, where its variables are set and used.
const included = shell.flatMap((path) =>
  [...readFileSync(path, 'utf8').matchAll(includeLine)].map(([, target]) => target),
);
const whole = shell.filter((path) => !included.includes(path));

const reconciles = (program: string, ...args: string[]): boolean =>
  spawnSync(program, args, { stdio: 'inherit' }).status === 0;

const results = [
  reconciles(shellcheck, '--norc', '--external-sources', '--check-sourced', '--format=gcc', ...whole),
  reconciles(
    ruff,
    'check',
    '--isolated',
    '--no-cache',
    '--quiet',
    '--target-version=py38',
    '--select=E4,E7,E9,F,B',
    ...python,
  ),
];
if (results.includes(false)) process.exit(1);
console.log(`${shell.length + python.length} scripts pass shellcheck and ruff`);
