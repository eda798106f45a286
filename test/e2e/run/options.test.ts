import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { readOptions } from './options.ts';

describe('the options of the end-to-end tests', () => {
  test('an empty KUBECONFIG counts as unset', () => {
    assert.equal(readOptions([], { KUBECONFIG: '' }).kubeconfig, undefined);
  });

  test('values reach helm in an order in which --set wins over files', () => {
    const { helmArguments } = readOptions(['--set', 'a=1', '--values', 'v.yaml', '--set', 'b=2'], {});
    assert.deepEqual(helmArguments, ['--values', 'v.yaml', '--set', 'a=1', '--set', 'b=2']);
  });

  test('arguments are file names, and an unknown option is rejected', () => {
    assert.deepEqual(readOptions(['life', 'plan'], {}).only, ['life', 'plan']);
    assert.throws(() => readOptions(['--onyl', 'scale'], {}), /onyl/);
  });
});
