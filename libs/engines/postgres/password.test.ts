import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataOf } from '../../members/auth/password.ts';
import { scenarioOf } from './testing/scenario.ts';

test("a user's Secret with the name of Quorate's own is reported before any member starts", async () => {
  const metadata = { namespace: 'default', name: 'example-password' };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata, data: dataOf({ password: 'chosen' }) };
  const given = { members: 3, password: { secret: metadata.name } };
  const { pods, pass } = await scenarioOf(given, { secrets: [secret], begin: 'PasswordMissing' });
  assert.match((await pass()).blocked?.action ?? '', /to a Secret with another name/);
  assert.equal(pods().length, 0);
});
