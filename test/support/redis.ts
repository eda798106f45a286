import type { ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Share } from '../../libs/members/backup/job.ts';
import type { Process, Simulator } from '../../libs/members/simulator/node.ts';
import { bound, endChild, spawnAsContainer } from './child.ts';

/**
 * Real Redis in place of the simulator. A simulated Kubernetes starts each server with its pod's command on its pod's
 * IP, which must be loopback.
 */
export interface RealRedis extends Simulator {
  /** Sends a signal to the server of this member. */
  signal(member: string, signal: NodeJS.Signals): void;
  /** Sets the content of the members' mounted certificate Secret. */
  mount(entries: Record<string, string>): void;
  /** Ends all servers and removes their data. */
  stop(): Promise<void>;
}

/** Puts a member's share of a backup into its data folder. */
export type Restore = (folder: string, share: Share) => Promise<void>;

/** `environmentOf` gives a member container's environment at startup. */
export async function realRedis(
  nodeTimeoutMs: number,
  environmentOf: (member: string) => Record<string, string>,
  restore?: Restore,
): Promise<RealRedis> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-redis-'));
  const certificates = join(dir, 'certificates');
  let mounted = '';
  const children = new Map<Process, ChildProcess>();
  let volumes = 0;
  return {
    start(process) {
      const { disk } = process;
      disk['dir'] ??= join(dir, String(++volumes));
      const data = String(disk['dir']);
      mkdirSync(data, { recursive: true });
      const inPlace = (word: string) =>
        word
          .replaceAll('/data', data)
          .replaceAll('/etc/redis-tls', certificates)
          .replace(/^(0\.0\.0\.0|\$\(POD_IP\))$/, process.ip);
      const command = [
        ...bound,
        ...process.command.map(inPlace),
        ...['--cluster-node-timeout', String(nodeTimeoutMs)],
      ];
      const begin = () => {
        const env = { ...globalThis.process.env, ...environmentOf(process.name) };
        children.set(process, spawnAsContainer(command, { stdio: 'ignore', env }));
      };
      if (restore && process.share) void restore(data, process.share).then(begin);
      else begin();
      return undefined;
    },
    isReady: () => true,
    tick(running) {
      for (const [process, child] of children) {
        if (running.includes(process)) continue;
        child.kill('SIGKILL');
        children.delete(process);
      }
    },
    signal(member, signal) {
      for (const [{ name }, child] of children) if (name === member) child.kill(signal);
    },
    // Atomically, as Kubernetes does.
    mount(entries) {
      if (JSON.stringify(entries) === mounted) return;
      mounted = JSON.stringify(entries);
      const folder = mkdtempSync(join(dir, 'mounted-'));
      for (const [name, text] of Object.entries(entries)) writeFileSync(join(folder, name), text);
      symlinkSync(folder, `${folder}-link`);
      renameSync(`${folder}-link`, certificates);
    },
    async stop() {
      await Promise.all([...children.values()].map((child) => endChild(child, 'SIGKILL')));
      // A killed process still completes the system call that it is in.
      await rm(dir, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}
