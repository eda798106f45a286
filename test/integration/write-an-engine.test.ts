import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { kill } from 'node:process';
import { after, test } from 'node:test';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { programVariables } from '../../services/cli/toolchain/programs.ts';
import { shellBlocksIn } from '../support/manual.ts';
import { until } from '../support/wait.ts';

/** Follows docs/development/write-an-engine.md literally, in a fresh copy of the project. */

const page = await readFile('docs/development/write-an-engine.md', 'utf8');
const folder = await mkdtemp(join(tmpdir(), 'quorate-newcomer-'));
const programs = await ensurePrograms(
  ['natsServer', 'redisServer', 'bwrap', 'kubectl', 'helm'],
  console.error,
);
const env: NodeJS.ProcessEnv = { ...process.env, ...programVariables(programs), RUNS: '5' };
for (const name of ['KUBECONFIG', 'NATS_URL', 'REDIS_URL']) delete env[name];
env['PATH'] = [resolve('node_modules/.bin'), dirname(programs.kubectl ?? ''), env['PATH']].join(':');

interface Line {
  process: ChildProcess;
  /** The output so far. */
  printed: () => string;
  /** The exit code, once the process and its children have exited. */
  ended: Promise<number | null>;
}

const untilCtrlC: Line[] = [];
after(async () => {
  for (const { process, ended } of untilCtrlC) {
    // Like Ctrl-C: signal the whole process group, not just npx.
    if (process.exitCode === null) kill(-(process.pid ?? 0), 'SIGINT');
    await ended;
  }
  await rm(folder, { recursive: true, force: true });
});

/** Runs a line as a shell would. */
function shell(line: string): Line {
  const process = spawn('/bin/sh', ['-c', `exec ${line}`], { cwd: folder, env, detached: true });
  let text = '';
  for (const stream of [process.stdout, process.stderr]) stream.on('data', (part) => (text += part));
  return { process, printed: () => text, ended: new Promise((end) => process.once('close', end)) };
}

/** Links the packages as after `npm ci`, so that `npx quorate` runs the copy. */
async function linkPackages(): Promise<void> {
  const commands = 'node_modules/.bin';
  await mkdir(join(folder, commands), { recursive: true });
  const names = (await readdir('node_modules')).filter((name) => name !== '.bin');
  const paths = [...names.map((name) => `node_modules/${name}`), `${commands}/tsc`, `${commands}/node`];
  for (const path of paths) await symlink(resolve(path), join(folder, path));
  await symlink('../../services/cli/main.ts', join(folder, commands, 'quorate'));
}

/** Runs a line until it exits. A line that runs until Ctrl-C is awaited until it mentions the second terminal. */
async function follow(line: string): Promise<void> {
  const running = shell(line);
  const { process, printed, ended } = running;
  if (/^npx quorate up /.test(line)) {
    untilCtrlC.push(running);
    const describe = () => process.exitCode !== null || /export KUBECONFIG=(\S+)/.exec(printed());
    const found = await until(`${line} has a cluster`, describe, 200_000);
    assert.ok(Array.isArray(found), printed());
    env['KUBECONFIG'] = found[1];
  } else assert.equal(await ended, 0, `${line}\n${printed()}`);
}

// The half-hour tutorial takes minutes on a busy machine.
test('following the page as written yields a running database', {
  timeout: 600_000,
}, async () => {
  for (const name of ['libs', 'services', 'deploy', 'test', 'package.json', 'tsconfig.json'])
    await cp(name, join(folder, name), { recursive: true });
  await linkPackages();

  const files = [...page.matchAll(/^`([\w./-]+)`\n\n```\w+\n([\s\S]*?)^```$/gm)];
  assert.equal(
    files.length,
    [...page.matchAll(/^```(ts|yaml)$/gm)].length,
    'each block is a file, below its name',
  );
  for (const [, path = '', text = ''] of files) {
    await cp('LICENSE', join(folder, path));
    await writeFile(join(folder, path), text);
  }
  const list = join(folder, 'libs/engines/names.ts');
  await writeFile(list, (await readFile(list, 'utf8')).replace(/,?\s*\] as const/, ", 'mirror'] as const"));
  const only = { extends: './tsconfig.json', include: ['libs/engines/mirror', 'libs/engines/index.ts'] };
  await writeFile(join(folder, 'tsconfig.page.json'), JSON.stringify(only));
  await follow('tsc --noEmit --project tsconfig.page.json');

  const lines = shellBlocksIn(page).flatMap((block) => block.trim().split('\n'));
  assert.ok(lines.length >= 8, 'the page has commands');
  for (const line of lines) await follow(line);
});
