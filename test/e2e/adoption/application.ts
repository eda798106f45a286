import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { environment, resolvingBy } from '../../explore/clients/start.ts';
import { until } from '../../support/wait.ts';
import type { Login } from './clients/client.ts';

/** A process that writes through the cluster's DNS and Services. It is never restarted. */
export function startApplication(engine: string, login: Login, namespace: string, dns: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-application-'));
  const search = `search ${namespace}.svc.cluster.local svc.cluster.local cluster.local`;
  writeFileSync(join(folder, 'resolv.conf'), `nameserver ${dns}\n${search}\noptions ndots:5\n`);
  writeFileSync(join(folder, 'hosts'), '');
  const [program = '', ...args] = [
    ...resolvingBy(folder),
    ...[process.execPath, '--no-warnings', join(import.meta.dirname, 'clients/main.ts'), engine],
  ];
  const env = { ...environment(), LOGIN: JSON.stringify(login) };
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'inherit'], detached: true });
  let acknowledged: string[] = [];
  let [lastMs, pauseMs, errors] = [Date.now(), 0, new Set<string>()];
  let answer: string[] | undefined;
  createInterface(child.stdout).on('line', (line) => {
    const [word, ...rest] = line.split(' ');
    if (word === 'keys') answer = rest;
    else if (word === 'error') errors.add(rest.join(' ').replace(/\d+/g, 'N'));
    else {
      acknowledged.push(rest.join());
      [lastMs, pauseMs] = [Date.now(), Math.max(pauseMs, Date.now() - lastMs)];
    }
  });
  const waitFor = <Answer>(what: string, condition: () => Answer) =>
    until(what, condition, 120_000).catch((cause: unknown) => {
      throw new Error(`${what}: never. Exit code ${child.exitCode}, errors: ${[...errors].join('; ')}`, {
        cause,
      });
    });

  /** Both handlers. */
  async function writes(): Promise<void> {
    const { length } = acknowledged;
    const count = (name: string) => acknowledged.slice(length).filter((key) => key.startsWith(name)).length;
    await waitFor('the application writes', () => count('a') > 10 && count('b') > 10);
  }

  return {
    writes,
    acknowledged: () => acknowledged,
    /** The longest pause and the errors, since the last call. */
    takePause(): string {
      const text = `${(pauseMs / 1000).toFixed(1)} s${[...errors].map((error) => `\n    ${error}`).join('')}`;
      [pauseMs, errors] = [0, new Set()];
      return text;
    },
    /** Its own connection finds every write that was acknowledged to it, or to another. Returns their number. */
    async verify(writer = { acknowledged: () => acknowledged }): Promise<number> {
      await writes();
      const wanted = [...writer.acknowledged()];
      answer = undefined;
      child.stdin.write('\n');
      const found = new Set(await waitFor('the application reads', () => answer));
      assert.deepEqual(
        wanted.filter((key) => !found.has(key)),
        [],
        'acknowledged writes are lost',
      );
      return wanted.length;
    },
    /** Returns a function that forgets the writes from now until its call. */
    mark(): () => void {
      const kept = [...acknowledged];
      return () => {
        acknowledged = kept;
      };
    },
    stop(): void {
      child.stdin.destroy();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
