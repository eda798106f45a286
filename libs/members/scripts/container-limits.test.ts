import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInContainer } from '../testing/in-container.ts';
import { script } from './load.ts';

const containerLimits = script('libs/members/scripts/container-limits.sh');

const limitsIn = (cgroup: Record<string, string>) =>
  runInContainer(`${containerLimits}\necho "$(memory_limit_mib)/$(cpu_limit)"`, cgroup);

const v1 = (bytes: string, quota: string) => ({
  'memory/memory.limit_in_bytes': bytes,
  'cpu/cpu.cfs_quota_us': quota,
  'cpu/cpu.cfs_period_us': '100000',
});

test('limits are read from cgroup v2 and v1, and CPUs are rounded up', () => {
  assert.equal(limitsIn({ 'memory.max': '2147483648', 'cpu.max': '150000 100000' }), '2048/2');
  assert.equal(limitsIn(v1('536870912', '25000')), '512/1');
});

test('no limit, and no cgroup, are empty', () => {
  assert.equal(limitsIn({ 'memory.max': 'max', 'cpu.max': 'max 100000' }), '/');
  assert.equal(limitsIn(v1('9223372036854771712', '-1')), '/');
  assert.equal(limitsIn({}), '/');
});
