import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutUserData } from './user-data.ts';

test('the rows that the errors of a restore or a migration quote are left out, and their causes stay', () => {
  const messages = [
    'duplicate key value violates unique constraint "users_email_key"\nDETAIL:  Key (lower(email))=(canary (x)) already exists.',
    'new row violates check constraint "adult". Failing row contains (1, canary).',
    'invalid input syntax for type integer: "canary"',
    'missing data, CONTEXT: COPY users, line 7: "canary"',
    "ERROR 1062 (23000): Duplicate entry 'canary' for key 'users.email'",
    'E11000 duplicate key error collection: shop.users index: email_1 dup key: { email: "canary" }',
  ];
  const left = withoutUserData({ messages }).messages;
  assert.doesNotMatch(left.join(), /canary/);
  for (const [index, message] of messages.entries()) assert.ok(left[index]?.startsWith(message.slice(0, 30)));
});
