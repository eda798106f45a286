import type { Simulated } from './simulated.ts';

const sizes = (field: string, counts = [1, 2, 3]): object[] => counts.map((count) => ({ [field]: count }));

/** The engines whose members mount a backup to restore it, each with specs to try. The others load it through a client pod. */
export const mountingBackups: [Simulated, object[]][] = [
  ['etcd', sizes('size')],
  ['postgres', sizes('members')],
  ['mysql', sizes('members')],
  ['mongodb', sizes('members')],
  ['zookeeper', sizes('members')],
  ['app', sizes('members')],
  ['redis', sizes('replicas', [0, 1])],
  ['redis with one shard', sizes('replicas', [0, 1, 2])],
];
