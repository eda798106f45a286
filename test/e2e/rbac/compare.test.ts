import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { type AuditedRequest, comparePermissions, type Permission } from './compare.ts';

const right = (verb: string, resource = 'pods', apiGroup = ''): Permission => ({
  account: 'worker',
  apiGroup,
  resource,
  verb,
});
const request = (verb: string, resource = 'pods', more: Partial<AuditedRequest> = {}): AuditedRequest => ({
  ...right(verb, resource),
  allowed: true,
  code: 200,
  ...more,
});

describe('RBAC permissions compared with an audit log', () => {
  test('reports nothing if all permissions are used and all requests allowed', () => {
    assert.deepEqual(comparePermissions([right('get')], [request('get'), request('get')], []), []);
  });

  test('a forbidden request reports the missing permission once', () => {
    const asked = request('delete', 'pods', { allowed: false, code: 403 });
    assert.deepEqual(comparePermissions([right('get')], [request('get'), asked, asked], []), [
      'is missing: worker may delete pods',
    ]);
  });

  test('a request rejected for a reason other than RBAC counts as a use', () => {
    const refused = request('create', 'pods', { code: 403 });
    assert.deepEqual(comparePermissions([right('create')], [refused], []), []);
  });

  test('an unused permission is reported with its API group', () => {
    assert.deepEqual(comparePermissions([right('get', 'leases', 'coordination.k8s.io')], [], []), [
      'was never used: worker may get leases.coordination.k8s.io',
    ]);
  });

  test('a partial run reports missing permissions, but not unused ones', () => {
    const asked = request('delete', 'pods', { allowed: false, code: 403 });
    assert.deepEqual(comparePermissions([right('get')], [asked], [], false), [
      'is missing: worker may delete pods',
    ]);
  });

  test('the same verb with another account, resource or group does not count as a use', () => {
    const others = [
      { ...request('get'), account: 'watcher' },
      request('get', 'pods/status'),
      { ...request('get'), apiGroup: 'metrics.k8s.io' },
    ];
    assert.deepEqual(comparePermissions([right('get')], others, []), ['was never used: worker may get pods']);
  });

  test('an apply that created its object uses the create permission', () => {
    const granted = [right('patch'), right('create')];
    assert.deepEqual(comparePermissions(granted, [request('patch', 'pods', { code: 201 })], []), []);
    assert.deepEqual(comparePermissions(granted, [request('patch')], []), [
      'was never used: worker may create pods',
    ]);
  });

  test('a dormant permission may be unused, but must be granted', () => {
    const dormant = [{ ...right('update'), reason: 'other API servers ask for it' }];
    assert.deepEqual(comparePermissions([right('update')], [], dormant), []);
    assert.deepEqual(comparePermissions([right('update')], [request('update')], dormant), []);
    assert.deepEqual(comparePermissions([], [], dormant), ['is not given any more: worker may update pods']);
  });
});
