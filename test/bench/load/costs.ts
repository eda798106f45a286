import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import type { Stand } from '../../pipeline/stand.ts';

/** Process resource usage from proc(5). */

const ticksPerSecond = 100;

export function cpuSeconds(pid: number | undefined): number {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // Count from after the command name, which may contain anything. utime and stime are fields 14 and 15.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
}

/** The component of a process, e.g. `worker`. */
export const partOf = (process: string): string => process.replace(/-\d+$/, '');

/** CPU seconds so far by component, with all workers summed. */
export function cpuOf(stand: Stand): Map<string, number> {
  const seconds = new Map<string, number>();
  for (const { name, pid } of stand.processes()) {
    seconds.set(partOf(name), (seconds.get(partOf(name)) ?? 0) + cpuSeconds(pid));
  }
  seconds.set('bench', cpuSeconds(process.pid));
  return seconds;
}

/** How many connections the processes have to a server on this machine, by the port of its URL. */
export function connectionsTo(url: string, pids: readonly (number | undefined)[]): number {
  const port = Number(new URL(url).port).toString(16).toUpperCase().padStart(4, '0');
  const established = '01';
  const sockets = readFileSync('/proc/net/tcp', 'utf8')
    .split('\n')
    .slice(1)
    .map((line) => line.trim().split(/\s+/))
    .filter(([, , remote, state]) => remote?.endsWith(`:${port}`) && state === established)
    .map((fields) => `socket:[${fields[9]}]`);
  const wanted = new Set(sockets);
  return pids.flatMap((pid) => openFiles(pid)).filter((file) => wanted.has(file)).length;
}

function openFiles(pid: number | undefined): string[] {
  const folder = `/proc/${pid}/fd`;
  return readdirSync(folder).flatMap((name) => {
    try {
      return [readlinkSync(`${folder}/${name}`)];
    } catch {
      // Closed in the meantime.
      return [];
    }
  });
}
