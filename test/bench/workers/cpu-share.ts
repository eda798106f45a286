import { existsSync, mkdirSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Limits processes as a container's CPU limit does: by a CFS quota for each 100 ms. It needs root. */

const isV2 = existsSync('/sys/fs/cgroup/cgroup.controllers');
const root = isV2 ? '/sys/fs/cgroup' : '/sys/fs/cgroup/cpu';

export interface CpuShares extends Disposable {
  /** Each process gets so many millicores, or no limit. */
  set(pids: (number | undefined)[], millicores?: number): void;
}

/** Dispose of it after the processes have ended. */
export function cpuShares(): CpuShares {
  const groups = new Set<string>();
  return {
    set(pids, millicores) {
      for (const pid of pids) {
        const group = join(root, `quorate-bench-${pid}`);
        mkdirSync(group, { recursive: true });
        groups.add(group);
        const quota = millicores === undefined ? (isV2 ? 'max' : -1) : millicores * 100;
        writeFileSync(join(group, isV2 ? 'cpu.max' : 'cpu.cfs_quota_us'), String(quota));
        // The API server and the members would have machines of their own, so they go first.
        writeFileSync(join(group, isV2 ? 'cpu.weight' : 'cpu.shares'), isV2 ? '10' : '100');
        writeFileSync(join(group, 'cgroup.procs'), String(pid));
      }
    },
    [Symbol.dispose]() {
      for (const group of groups) rmdirSync(group);
    },
  };
}
