import assert from 'node:assert/strict';
import { test } from 'node:test';
import { leaseWarning } from './leader.ts';

const renewTime = '2026-03-01T10:00:00.000000Z';
const warningAfter = (seconds: number, holder: string) =>
  leaseWarning(
    { holder, renewTime, isWanted: false, unreachable: [], holderAddresses: [], resourceVersion: '1' },
    'quorate',
    Date.parse(renewTime) + seconds * 1000,
  ) ?? '';

test('the CLI warns if no Quorate runs, or if the standby does', () => {
  assert.equal(warningAfter(5, 'quorate-operator-0_a'), '');
  assert.match(warningAfter(5, 'quorate-standby-5d8-x_a'), /spare operator has taken over/);
  assert.match(
    warningAfter(61, 'quorate-operator-0_a'),
    /no Quorate has run since 2026-03-01T10:00:00Z\. Every status is stale/,
  );
});
