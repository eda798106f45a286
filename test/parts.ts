import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants, setPriority } from 'node:os';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { styleText } from 'node:util';
import { compileCache } from '../libs/service/cache.ts';

/** Runs the parts of `npm test` and `npm run test:release`, and prints what each took. */

export interface Part {
  name: string;
  /** What it tests, for the summary. */
  about: string;
  /** They run in order, until one fails. */
  commands: string[][];
  /** The later commands also run after a failure. */
  areIndependent?: true;
  env?: Record<string, string>;
  /** CPU-bound: runs at the lowest priority alongside the later parts, while they wait. */
  isBackground?: true;
  /** It runs on any system. Its PATH has only Node's folder, so that a new need shows on Linux too. */
  needsOnlyNode?: true;
}

/** The command that runs these test files, so many at a time. */
export const nodeTest = (concurrency: number, files: string[], timeoutMs = 300_000): string[] => [
  process.execPath,
  '--import=./test/support/ends.ts',
  `--test-timeout=${timeoutMs}`,
  '--test',
  ...['spec', './test/support/exit-reporter.ts'].flatMap((reporter) => [
    `--test-reporter=${reporter}`,
    '--test-reporter-destination=stdout',
  ]),
  `--test-concurrency=${concurrency}`,
  ...files,
];

/** The parts that the command line names, or all. Exits with 2 if it names another. */
export function chooseParts(parts: Part[], names = process.argv.slice(2)): Part[] {
  if (names.every((name) => parts.some((part) => part.name === name)))
    return parts.filter(({ name }) => names.length === 0 || names.includes(name));
  console.error(
    ['The parts are:', ...parts.map(({ name, about }) => `  ${name.padEnd(12)}${about}`)].join('\n'),
  );
  process.exit(2);
}

interface Result {
  part: Part;
  hasPassed: boolean;
  seconds: number;
}

async function runPart(part: Part, variables: Record<string, string>): Promise<Result> {
  const { name, about, commands, isBackground } = part;
  // Tests bring their own Kubernetes.
  const { KUBECONFIG: _, ...own } = process.env;
  const programs = part.needsOnlyNode ? { PATH: dirname(process.execPath) } : variables;
  const env = { NODE_COMPILE_CACHE: compileCache(), ...own, ...programs, ...part.env };
  const title = styleText('bold', `\n── ${name}: ${about}\n`);
  const startedMs = performance.now();
  // Output of the background is held back, so that it does not mix with that of the foreground.
  const output = isBackground ? 'pipe' : 'inherit';
  let [hasPassed, held] = [true, title];
  if (!isBackground) process.stdout.write(title);
  for (const [program = '', ...args] of commands) {
    const child = spawn(program, args, { stdio: ['ignore', output, output], env });
    if (isBackground && child.pid) setPriority(child.pid, constants.priority.PRIORITY_LOW);
    const streams = [child.stdout, child.stderr].flatMap((stream) => (stream ? text(stream) : []));
    const [[status], ...printed] = await Promise.all([once(child, 'exit'), ...streams]);
    held += printed.join('');
    hasPassed &&= status === 0;
    if (!hasPassed && !part.areIndependent) break;
  }
  if (isBackground) process.stdout.write(held);
  return { part, hasPassed, seconds: (performance.now() - startedMs) / 1000 };
}

/** Runs all of them, also after a failure, and sets the exit code. `notRun` are the summary's lines on what was left out. */
export async function runParts(
  parts: Part[],
  variables: Record<string, string>,
  notRun: string[],
): Promise<void> {
  const running: Promise<Result>[] = [];
  for (const part of parts) {
    running.push(runPart(part, variables));
    if (!part.isBackground) await running.at(-1);
  }
  const results = await Promise.all(running);
  console.log(styleText('bold', '\n── Summary'));
  for (const { part, hasPassed, seconds } of results) {
    const mark = hasPassed ? styleText('green', '✔') : styleText('red', '✖');
    const beside = part.isBackground ? ' (in the background)' : '';
    console.log(`${mark} ${part.name.padEnd(12)}${seconds.toFixed(0).padStart(5)} s  ${part.about}${beside}`);
  }
  for (const line of notRun) console.log(line);
  const failed = results.filter(({ hasPassed }) => !hasPassed).map(({ part }) => part.name);
  const verdict = failed.length === 0 ? 'Passed' : `FAILED: ${failed.join(', ')}`;
  console.log(`${verdict}, after ${(performance.now() / 1000).toFixed(0)} s.`);
  process.exitCode = failed.length === 0 ? 0 : 1;
}
