import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { readOptions } from '../explore/options.ts';
import { releaseParts } from '../release-parts.ts';
import { longJobs, turns } from './jobs.ts';

const jobs = longJobs(1);

test('every other job is a random history, and no long test runs twice before all have run', () => {
  const order = turns(7, '', 1);
  const names = Array.from({ length: 2 * jobs.length }, () => order.next().value.name);
  assert.ok(names.every((name, index) => name.startsWith('random/') === (index % 2 === 0)));
  assert.deepEqual(names.filter((_, index) => index % 2).sort(), jobs.map(({ name }) => name).sort());
  assert.throws(() => turns(7, 'oracle', 1).next(), /no job has "oracle"/);
});

test('the commands of the soak and the release name files and scenarios that exist', () => {
  for (const command of [
    ...jobs.map((job) => job.command),
    ...releaseParts.flatMap(({ commands }) => commands),
  ]) {
    for (const path of command.filter((word) => /^(test|libs)\//.test(word)))
      assert.ok(existsSync(path), path);
    if (command.includes('--explore')) readOptions(command.slice(command.indexOf('--explore') + 1));
  }
});
