import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileCache } from '../../libs/service/cache.ts';
import { type Guard, guards, root, sourceWithout } from './guards.ts';

/** `npm run mutate -- [WORD…]`: removes each guard in turn, and runs its test. See docs/development/mutation.md. */

function run(args: string[], variables: object = {}, input = ''): { status: number | null; output: string } {
  const env = { NODE_COMPILE_CACHE: compileCache(), ...process.env, ...variables };
  const options = { cwd: root, env, input, timeout: 300_000 };
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--test-reporter=tap', '--import=./test/mutation/hook.ts', ...args],
    options,
  );
  return { status, output: `${stdout}${stderr}` };
}

function verdictOn(guard: Guard): 'killed' | 'SURVIVED' | 'ERROR' {
  const { status, output } = run(
    [`--test-name-pattern=^${RegExp.escape(guard.title)}$`, guard.tests],
    { MUTANT_URL: pathToFileURL(join(root, guard.file)).href },
    sourceWithout(guard),
  );
  if (output.includes('mutant loaded') && output.includes(`ok 1 - ${guard.title}\n`)) {
    if (status === 0) return 'SURVIVED';
    // A crash would not show that the test sees the harm.
    if (output.includes('it is taken in spite of the hazard')) return 'killed';
  }
  console.error(output);
  return 'ERROR';
}

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}

const nameOf = ({ area, file, title }: Guard): string => `${area} ${file}: ${title}`;

const words = process.argv.slice(2);
const chosen = guards.filter((guard) => words.every((word) => nameOf(guard).includes(word)));
if (chosen.length === 0) fail(`No guard in test/mutation/guards.yaml matches: ${words.join(' ')}`);

for (const tests of new Set(chosen.map((guard) => guard.tests))) {
  const { status, output } = run([tests]);
  if (status !== 0) fail(`${output}\n${tests} fails with all guards in place.`);
}

const left = chosen.flatMap((guard) => {
  const verdict = verdictOn(guard);
  const line = `${verdict.padEnd(9)}${nameOf(guard)}`;
  console.log(line);
  return verdict === 'killed' ? [] : line;
});
console.log(
  [`\n${chosen.length - left.length} of ${chosen.length} mutants were killed.`, ...left].join('\n'),
);
process.exitCode = left.length === 0 ? 0 : 1;
