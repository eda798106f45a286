import assert from 'node:assert/strict';
import { test } from 'node:test';
import { patchFindings, seriesFindings } from './newer-versions.ts';

test('a newer patch of the same series is reported, but no alias, variant or release candidate', () => {
  const tags = ['latest', '8.2', '8.2.9', '8.2.10', '8.2.11-alpine', '8.2.12-rc1', '8.4.0'];
  assert.deepEqual(patchFindings('8.2.9', tags, {}), ['8.2.9 can be raised to 8.2.10']);
  assert.deepEqual(patchFindings('8.2.10', tags, {}), []);
  assert.deepEqual(patchFindings('8.2.11', tags, {}), ['8.2.11 has no tag']);
  assert.deepEqual(patchFindings('8.2.11', tags, { suffix: '-alpine' }), []);
  assert.deepEqual(patchFindings('17.9', ['17', '17.9', '17.12', '18.1'], {}), [
    '17.9 can be raised to 17.12',
  ]);
  assert.deepEqual(patchFindings('3.6.1', ['v3.6.1', 'v3.6.2'], { prefix: 'v' }), [
    '3.6.1 can be raised to 3.6.2',
  ]);
});

test('a later series is reported until it is listed', () => {
  const versions = {
    product: 'P',
    default: '8.0.3',
    upgrades: '',
    series: [{ name: '8.0' }, { name: '8.2' }],
  };
  const tags = ['7.0.1', '8.0.3', '8.2.1', '9.0.0', '9.0.8'];
  assert.deepEqual(seriesFindings(versions, tags, {}), ['the series 9.0 is not listed']);
});
