import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { delimiter } from 'node:path';
import { test } from 'node:test';
import { readSources } from './sources.ts';

/** A seed repeats a failure only on the same Node. So a command that repeats one has to start the project's own Node. */

test('each command that repeats a seed begins with npx or npm', () => {
  const programs = readSources().flatMap(({ path, text }) =>
    [...text.matchAll(/SEED=\$\{\w+\}(?: \w+=\S+)* (\S+)/g)].map(([, program]) => `${program} in ${path}`),
  );
  assert.notEqual(programs.length, 0);
  assert.deepEqual(
    programs.filter((each) => !/^np[mx] /.test(each)),
    [],
  );
});

test("in a user's shell, npx starts the project's Node", () => {
  const { optionalDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  const env = {
    ...process.env,
    PATH: folders.filter((each) => !each.includes('node_modules')).join(delimiter),
  };
  assert.equal(
    execFileSync('npx', ['--offline', 'node', '--version'], { env, encoding: 'utf8' }).trim(),
    `v${optionalDependencies[`node-linux-${process.arch}`]}`,
  );
});
