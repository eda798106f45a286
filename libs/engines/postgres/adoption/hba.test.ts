import assert from 'node:assert/strict';
import { test } from 'node:test';
import { carriedHba } from './hba.ts';

test('a source that asks for client certificates is not adopted with passwords alone', () => {
  const rule = {
    type: 'hostssl',
    databases: 'all',
    users: 'all',
    address: 'all',
    netmask: null,
    method: 'md5',
  };
  const problemsWith = (needsCertificate: boolean): string[] =>
    carriedHba([{ ...rule, needsCertificate }], { hasTls: true, hasMd5: false }).problems;
  assert.deepEqual(problemsWith(false), []);
  assert.match(problemsWith(true).join(), /remove clientcert from the rule "hostssl all all all /);
});
