import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resumeTimers, withTimers } from '../../reconciler/timers.ts';
import { type Progress, readingOfError, readingOfProgress } from './disk-probe.ts';

/** The waiting time after each sample, two seconds apart. */
const waits = (address: string, samples: Progress[]) =>
  samples.map((sample, index) => Object(readingOfProgress(address, sample, index * 2000)).waitedMs ?? 0);

test('a pending write waits only while no other completes', () => {
  const samples = [...'abbbc'].map((position) => ({ position, isPending: true }));
  assert.deepEqual(waits('busy', samples), [0, 0, 2000, 4000, 0]);
});

test('the time of an idle server does not count', () => {
  const samples = [false, false, true, true].map((isPending) => ({ position: 'a', isPending }));
  assert.deepEqual(waits('idle', samples), [0, 0, 0, 2000]);
  const counted = [...'77889'].map((received) => ({ position: 'a', received }));
  assert.deepEqual(waits('counted', counted), [0, 0, 0, 2000, 4000]);
});

test('a wait goes on in a worker that has no sample of it', () => {
  for (const progress of [{ isPending: true }, { received: '9' }]) {
    const address = `elsewhere ${Object.keys(progress)}`;
    const timers = resumeTimers({ value: { [`write at ${address} a`]: 4000 }, ageMs: 1000 }, () => 0);
    const reading = withTimers(timers, () => readingOfProgress(address, { position: 'a', ...progress }));
    assert.deepEqual(reading, { state: 'Waiting', waitedMs: 5000, position: 'a' });
  }
});

test('a write that completed while the counters were read is not pending', () => {
  const samples = [...'7888'].map((received) => ({ position: 'a', received }));
  assert.deepEqual(waits('torn', samples), [0, 0, 0, 0]);
});

test('only an error of the data volume is a failed disk', () => {
  const errors = {
    'could not open file "global/1": Input/output error': 'Failed',
    "rm: cannot remove 'passwords': Read-only file system": 'Failed',
    'sh: cannot create /data/redis.new: Read-only file system': 'Failed',
    "mkdir: cannot create directory '/tmp/x': Read-only file system": 'Unknown',
    'sh: write error: I/O error': 'Failed',
    'I/O error trying to sync with MASTER: connection lost': 'Unknown',
    'No space left on device': 'Unknown',
  };
  for (const [text, state] of Object.entries(errors))
    assert.equal(readingOfError(Error(text)).state, state, text);
});
