import { globSync } from 'node:fs';
import { dirname } from 'node:path';
import { simulationTests } from './release-parts.ts';
import { slowTests } from './slow-tests.ts';

/** Unit tests that need a shell, Python, GNU tools, the Node for Linux, or loopback addresses besides 127.0.0.1. */
export const linuxTests: string[] = globSync([
  'libs/engines/*/pod/*.test.ts',
  'libs/engines/app/backup/restore.test.ts',
  'libs/engines/cassandra/{backup/snapshot,client/client}.test.ts',
  'libs/engines/nats/backup/snapshots.test.ts',
  'libs/engines/redis/rules.test.ts',
  'libs/members/scripts/{container-limits,end-if-stalled,log-volume,wait-for-dns}.test.ts',
  'libs/service/exit.test.ts',
  'services/backup/{chunks/chunks,main}.test.ts',
  'services/cli/{shell/clients,toolchain/install}.test.ts',
  'services/node-agent/untracked.test.ts',
  'test/checks/rerun.test.ts',
]);

/** Unit tests that need a process of their own: they change it for good, time it, or name snapshots after it. */
export const isolatedTests: string[] = globSync([
  'libs/kube/{rate-limit,request}.test.ts',
  'libs/members/{adoption/dump,client/answer-timeout,facts/silence}.test.ts',
  'libs/queue/lock.test.ts',
  'libs/reconciler/engine-calls.test.ts',
  'libs/store/services.test.ts',
  'services/cli/{commands/events,records/keys}.test.ts',
  'test/compat/outside-engines.test.ts',
]);

/** The other unit tests share these processes, each started by its file in shared-process/. */
export const groups = ['all-engines', 'core', 'each-engine'] as const;
type Group = (typeof groups)[number];

function groupOf(file: string): Group {
  if (dirname(file) === 'libs/engines') return 'all-engines';
  return file.startsWith('libs/engines/') ? 'each-engine' : 'core';
}

export const sharedTests = (group: Group): string[] =>
  globSync([
    '{deploy,libs,services}/**/*.test.ts',
    'test/{checks,compat,e2e/rbac,e2e/run,explore,explore/checks,faults/run,soak}/*.test.ts',
    'test/faults/input/every-kind.test.ts',
  ])
    .filter((file) => ![...simulationTests, ...linuxTests, ...isolatedTests, ...slowTests].includes(file))
    .filter((file) => groupOf(file) === group)
    .sort();
