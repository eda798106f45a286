import assert from 'node:assert/strict';
import { test } from 'node:test';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { remoteError } from './installed.ts';

test("an error of the plan in Quorate's pod keeps its own advice", () => {
  const there = new QuorateError('KUBE_INVALID', 'spec.members: must be of type integer');
  const here = remoteError({ stderr: `quorate: ${there.message}\n${there.help}\n` });
  assert.deepEqual([here.code, here.message, here.help], [there.code, there.message, there.help]);
  assert.equal(remoteError({ stderr: 'error: unable to upgrade connection' }).code, 'PLAN_UNFORESEEN');
});

test('a notice before the error does not take its place', () => {
  const notice = 'Skipped, not clusters: EtcdCluster db';
  const there = new QuorateError('KUBE_INVALID', 'spec.size: must be of type integer');
  const stderr = `${notice}\nquorate: ${there.message}\n${there.help}\ncommand terminated with exit code 1\n`;
  assert.deepEqual(
    [remoteError({ stderr }).code, remoteError({ stderr }).message],
    [there.code, there.message],
  );
  const killed = remoteError({ stderr: `${notice}\ncommand terminated with exit code 137\n` });
  assert.match(killed.message, /: command terminated with exit code 137$/);
});
