import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import type { World } from '../world.ts';
import {
  accessChange,
  checkAccess,
  checkGrants,
  databasesOf,
  noAccess,
  usersNamed,
  usersWithGrants,
} from './users.ts';

const spec = z
  .object({ users: usersNamed().optional(), databases: databasesOf('app').optional() })
  .superRefine(checkAccess('app', /^postgres$/));

const reports = { name: 'reports', secret: 'of-reports' };

function refusals(asked: object): string[] {
  const { error } = spec.safeParse(asked);
  return (error?.issues ?? []).map(({ path, message }) => `${path.join('.')}: ${message}`);
}

test('invalid users and databases are rejected with their paths', () => {
  assert.deepEqual(refusals({ users: [reports], databases: [{ name: 'sales', owner: 'reports' }] }), []);
  assert.deepEqual(refusals({ users: [reports, { ...reports, name: 'app' }, reports] }), [
    'users.1.name: app is reserved: choose another name',
    'users.2.name: reports is listed twice',
  ]);
  assert.deepEqual(refusals({ databases: [{ name: 'sales', owner: 'reports' }] }), [
    'databases.0.owner: reports is not in spec.users',
  ]);
  assert.match(
    refusals({ users: [{ ...reports, name: 'Reports; --' }] }).join(),
    /^users\.0\.name: must start with/,
  );
});

/** A world that has nothing but what is asked for and what the Secrets have. */
const worldOf = (template: object, versions: Record<string, string | null>) =>
  ({ template, facts: { users: { ok: true, value: versions } } }) as unknown as World;

test('only changes are applied to the database', () => {
  const asked = { users: [reports], databases: [{ name: 'sales', owner: 'reports' }] };
  const made = accessChange(worldOf(asked, { reports: 'one' }), noAccess);
  assert.equal(made?.why, 'setting the password of user reports; database sales is owned by reports');
  const present = { users: { reports: 'one' }, databases: { sales: 'reports' } };
  assert.equal(accessChange(worldOf(asked, { reports: 'one' }), present), undefined);
  assert.deepEqual(accessChange(worldOf(asked, { reports: 'two' }), present)?.users, [
    { ...reports, version: 'two' },
  ]);
  assert.deepEqual(accessChange(worldOf({}, {}), present)?.ended, ['reports']);
});

test('names may have capitals, but not to tell two apart or to pass for a reserved one', () => {
  const named = (...names: string[]) => refusals({ users: names.map((name) => ({ name })) });
  assert.deepEqual(named('Legacy_App'), []);
  assert.deepEqual(named('Web', 'web', 'App', 'Quorate-admin'), [
    'users.1.name: web differs from Web only in case',
    'users.2.name: App is reserved: choose another name',
    'users.3.name: Quorate-admin is reserved: choose another name',
    'users.1.name: web would share its binding Secret with Web',
  ]);
});

test('a password has one source', () => {
  assert.match(
    refusals({ users: [{ ...reports, rotation: '1' }] }).join(),
    /rotation: applies only to a generated/,
  );
  assert.deepEqual(refusals({ users: [{ name: 'web', secretKey: 'key' }] }), [
    'users.0.secretKey: needs secret',
  ]);
});

test('a user without a password is not created, nor is its database', () => {
  const asked = { users: [reports], databases: [{ name: 'sales', owner: 'reports' }] };
  assert.equal(accessChange(worldOf(asked, { reports: null }), noAccess), undefined);
});

const reading = { ...reports, grants: [{ database: 'sales', access: 'read' }] };

test('a grant needs a known database that the user does not own', () => {
  const withGrants = z
    .object({ users: usersWithGrants(), databases: databasesOf('app').optional() })
    .superRefine(checkGrants((name) => name === 'app'));
  const problemsOf = (asked: object) =>
    withGrants.safeParse(asked).error?.issues.map(({ message }) => message);
  const twice = { ...reading, grants: [...reading.grants, ...reading.grants] };
  assert.equal(problemsOf({ users: [reading], databases: [{ name: 'sales' }] }), undefined);
  assert.deepEqual(problemsOf({ users: [reading] }), ['sales is not in spec.databases']);
  assert.deepEqual(problemsOf({ users: [twice], databases: [{ name: 'sales' }] }), ['sales is listed twice']);
  assert.deepEqual(problemsOf({ users: [reading], databases: [{ name: 'sales', owner: 'reports' }] }), [
    'sales is owned by reports, which has all rights to it',
  ]);
});

test('a grant waits for its database, follows its owner, and is revoked when it leaves the spec', () => {
  const changed = (users: object[], version: string, databases: Record<string, string>) =>
    accessChange(worldOf({ users }, { reports: 'one' }), { users: { reports: version }, databases })?.users;
  assert.equal(changed([reading], 'one', {}), undefined);
  const [{ withRights = assert.fail(), grants } = assert.fail()] =
    changed([reading], 'one', { sales: 'app' }) ?? [];
  assert.deepEqual(grants, reading.grants);
  assert.equal(changed([reading], withRights, { sales: 'app' }), undefined);
  assert.deepEqual(changed([reading], withRights, { sales: 'other' })?.[0]?.grants, reading.grants);
  assert.deepEqual(changed([reports], withRights, { sales: 'app' }), [{ ...reports, version: 'one' }]);
});
