import assert from 'node:assert/strict';
import { test } from 'node:test';
import { configText } from './config.ts';
import { canRun, isNewer, wantedFeatures } from './facts.ts';
import { mongodbSpec } from './resource.ts';
import { versionRefused } from './situations/rolling-update.ts';

test('a version supports its own FCV and that of the previous major version', () => {
  const can = ['8.0.23 8.0', '8.0.23 7.0', '8.2.1 8.0', '8.2.1 8.2', '7.0.34 6.0', '5.0.4 4.4', '4.4.2 4.4'];
  const cannot = [
    '8.0.23 6.0',
    '8.0.23 8.2',
    '8.2.1 7.0',
    '7.0.34 8.0',
    '5.0.4 4.2',
    '6.0.16 4.4',
    '4.4.2 5.0',
    '4.4.2 4.0',
  ];
  const runs = (text: string) => canRun(...(text.split(' ') as [string, string]));
  assert.deepEqual([...can, ...cannot].filter(runs), can);
});

test('the oldest version is 4.4.2', () => {
  const versions = ['4.2.15', '4.4.1', '4.4.2', '4.4.29-focal', '5.0.3', '10.0.0'];
  const taken = versions.filter((version) => mongodbSpec.safeParse({ version }).success);
  assert.deepEqual(taken, versions.slice(2));
});

test('the FCV is raised with the version, and lowered only on request', () => {
  assert.equal(wantedFeatures('8.0.23', '7.0', undefined), '8.0');
  assert.equal(wantedFeatures('8.0.23', '7.0', '7.0'), '7.0');
  assert.equal(wantedFeatures('7.0.34', '8.0', undefined), '8.0');
  assert.equal(wantedFeatures('8.0.23', '8.0', '7.0'), '7.0');
});

test('configs are ordered by term, except that a forced config has none', () => {
  const set = (term: number, version: number) => ({ term, version, voters: [], others: [] });
  assert.equal(isNewer(set(2, 1), set(1, 9)), true);
  assert.equal(isNewer(set(-1, 100_005), set(7, 5)), true);
  assert.equal(isNewer(set(7, 5), set(-1, 100_005)), false);
});

test('accepts mongod.conf settings, except those that Quorate manages', () => {
  const problems = (config: object) =>
    mongodbSpec.safeParse({ config }).error?.issues.map(({ path }) => path.join('/')) ?? [];
  assert.deepEqual(problems({ storage: { wiredTiger: { engineConfig: { cacheSizeGB: 2 } } } }), []);
  assert.deepEqual(problems({ storage: { dbPath: '/data' }, 'net.port': 1 }), [
    'config/storage/dbPath',
    'config/net.port',
  ]);
  assert.deepEqual(problems({ security: { ldap: { bind: { queryPassword: 'x' } } } }), [
    'config/security/ldap/bind/queryPassword',
  ]);
  assert.equal(
    configText({ setParameter: { logLevel: 1 } }),
    '{"setParameter":{"logLevel":1,"shutdownTimeoutMillisForSignaledShutdown":1000,"watchdogPeriodSeconds":60}}\n',
  );
});

test('a spec gets physical backups only with five members of 8.0 or later', () => {
  const backup = { type: 'physical', to: { claim: { name: 'backups' } } };
  const problem = (version: string, members: number) =>
    mongodbSpec.safeParse({ version, members, backup }).error?.issues[0]?.message;
  assert.equal(problem('8.0.23', 5), undefined);
  assert.match(problem('8.0.23', 4) ?? '', /needs 5 members, and the cluster has 4/);
  assert.match(problem('7.0.34', 5) ?? '', /needs MongoDB 8.0 or later/);
});

test('a version that is older than the FCV is refused with the advice to lower the FCV first', () => {
  const adviceFor = (askedVersion: string, features: string) =>
    versionRefused.decide({
      notes: { formed: true },
      spec: {},
      template: { version: '8.2.1' },
      askedVersion,
      features,
    } as never)?.blocked?.action ?? '';
  assert.match(adviceFor('8.0.29', '8.2'), /^set spec.featureCompatibilityVersion to "8.0" first/);
  assert.match(adviceFor('8.0.29', '6.0'), /^upgrade one major version at a time/);
});
