import { readFileSync } from 'node:fs';

/** Resident memory of a process, in MiB, as the kernel counts it. */
export const residentMiB = (pid: number | undefined): number => statusMiB(pid, 'VmRSS');

/** Anonymous memory only, without the shared and reclaimable pages of the executable. */
export const ownMiB = (pid: number | undefined): number => statusMiB(pid, 'RssAnon');

function statusMiB(pid: number | undefined, field: string): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  return Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(status)?.[1]) / 1024;
}
