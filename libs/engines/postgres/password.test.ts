import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataOf } from '../../members/auth/password.ts';
import { storyOf } from './testing/scenario.ts';

test('a Secret that somebody has made where Quorate keeps its own is told of before any member starts', async () => {
  const metadata = { namespace: 'default', name: 'example-password' };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata, data: dataOf({ password: 'chosen' }) };
  const given = { members: 3, password: { secret: metadata.name } };
  const { pods, pass } = await storyOf(given, { secrets: [secret], begin: 'PasswordMissing' });
  assert.match((await pass()).blocked?.action ?? '', /into a Secret of another name/);
  assert.equal(pods().length, 0);
});
