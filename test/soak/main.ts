import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { parseArgs, styleText } from 'node:util';
import { engines } from '../../libs/engines/index.ts';
import { installForTests } from '../support/install.ts';
import { runProgram } from '../support/program.ts';
import { longJobs, turns } from './jobs.ts';

const usage = `npm run soak -- [options]

Takes random histories and the long tests in turn, and goes on after a failure. It needs root.
  --minutes N  no job begins after this time (default: 60)
  --seed N     chooses the order, and the jobs' own seeds (default: random)
  --only TEXT  only the jobs with this in their name, e.g. kafka or copies/
  --list       prints the names of the long tests`;

interface Options {
  minutes: number;
  seed: number;
  only: string;
  list: boolean;
}

function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      minutes: { type: 'string', default: '60' },
      seed: { type: 'string', default: String(randomInt(1, 1_000_000)) },
      only: { type: 'string', default: '' },
      list: { type: 'boolean', default: false },
    },
  });
  for (const name of ['minutes', 'seed'] as const)
    if (!/^[1-9]\d{0,7}$/.test(values[name]))
      throw new Error(`--${name} must be a whole number of at least 1`);
  // Throws if no job has that name.
  turns(1, values.only, 1).next();
  return { ...values, minutes: Number(values.minutes), seed: Number(values.seed) };
}

async function main({ minutes, seed, only, list }: Options): Promise<boolean> {
  if (list) {
    for (const { name } of longJobs(seed)) if (name.includes(only)) console.log(name);
    return true;
  }
  // Tests bring their own Kubernetes.
  const { KUBECONFIG: _, ...own } = process.env;
  const env = {
    ...own,
    ...(await installForTests(engines.flatMap(({ example }) => example?.servers ?? []))),
  };
  const [endMs, lines] = [Date.now() + minutes * 60_000, [] as string[]];
  let failed = 0;
  for (const { name, command } of turns(seed, only, Math.min(10, Math.ceil(minutes / 4)))) {
    const beganMs = Date.now();
    if (beganMs >= endMs) break;
    console.log(styleText('bold', `\n── ${name}, in the soak with seed ${seed}`));
    const [program = '', ...args] = command;
    const { status } = spawnSync(program, args, { env, stdio: ['ignore', 'inherit', 'inherit'] });
    const line = `${name}, ${((Date.now() - beganMs) / 1000).toFixed(0)} s`;
    lines.push(status === 0 ? `✔ ${line}` : `✖ ${line}. Rerun: ${command.join(' ')}`);
    console.log(lines.at(-1));
    if (status !== 0) failed += 1;
  }
  console.log(['', ...lines, `soak: ${lines.length - failed} passed, ${failed} failed`].join('\n'));
  return failed === 0;
}

await runProgram(usage, readOptions, main);
