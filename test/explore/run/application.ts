import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { launcherOn } from '../../kubernetes/nodes.ts';
import { entriesOf, type Seen } from '../checks/objects.ts';
import { Availability } from '../checks/outage.ts';
import type { Acknowledged } from '../checks/writes.ts';
import type { Access, Binding, Role } from '../clients/driver.ts';
import { type Client, resolvingBy, startClient } from '../clients/start.ts';
import type { TeamWrites } from '../clients/teams.ts';
import type { Report } from '../clients/writer.ts';

/** The cluster of an application. */
interface Target {
  name: string;
  namespace: string;
  engine: { name: string };
  /** For what needs the administrator's password. */
  secret?(name: string): Seen | undefined;
}

/** Availability is what this writer sees. It reconnects as a pool does, so it notices a login that no longer works. */
const pooled = 'pool';
/** This one keeps its connection, also to a member that has been deposed, and so would notice its stale reads. */
const session = 'session';
const foreverMs = 86_400_000;

/** The clients of a cluster, and what they have seen. */
export class Application {
  acknowledged: Acknowledged[] = [];
  /** The acknowledged writes that a read has not found, since the checks last took them. */
  readonly missed: { write: Acknowledged; isLongLived: boolean }[] = [];
  pool = new Availability(Date.now());
  /** Like a pod, it keeps the last content of a Secret that is deleted. */
  binding: Binding = {};
  longestPauseMs = 0;
  /** Its driver reads single writes back. */
  reads = false;
  #hosts = '';
  /** The kinds of error in this outage. */
  readonly #errors = new Set<string>();
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-client-'));
  readonly #client: Client;
  readonly #target: Target;
  readonly #tell: (line: string) => void;

  /** Without `dns`, it knows only the names that `refresh` gives it. */
  constructor(target: Target, tell: (line: string) => void, dns = '127.0.0.1') {
    [this.#target, this.#tell] = [target, tell];
    const search = `search cluster.local svc.cluster.local ${target.namespace}.svc.cluster.local`;
    writeFileSync(
      join(this.#folder, 'resolv.conf'),
      `nameserver ${dns}\n${search}\noptions ndots:5 timeout:1\n`,
    );
    writeFileSync(join(this.#folder, 'hosts'), '');
    this.#client = this.#start();
  }

  #start(launcher?: string[]): Client {
    return startClient(this.#target.engine.name, this.#folder, (report) => this.#see(report), launcher);
  }

  /** The command that follows it resolves the cluster's names. */
  resolver(): string[] {
    return resolvingBy(this.#folder);
  }

  #see(report: Report): void {
    const seen = report.writer === pooled ? this.pool : undefined;
    if ('missed' in report) this.missed.push({ write: report.missed, isLongLived: seen !== this.pool });
    else if ('error' in report) {
      seen?.failed(report.error);
      if (seen !== this.pool) return;
      const kind = report.error.replace(/\d+/g, '');
      if (!this.#errors.has(kind)) this.#tell(report.error);
      this.#errors.add(kind);
    } else {
      // Redis' driver awaits no replica for a deletion.
      const isVolatile = report.isDeletion && this.#target.engine.name === 'redis';
      this.acknowledged.push({ ...report, ...(isVolatile && { isVolatile }) });
      if (seen === this.pool) this.#notePause(report.atMs - seen.lastWriteMs);
      seen?.wrote(report.atMs);
    }
  }

  #notePause(pauseMs: number): void {
    if (this.#errors.size > 0) this.#tell(`writes resume after ${(pauseMs / 1000).toFixed(1)} s`);
    this.longestPauseMs = Math.max(this.longestPauseMs, pauseMs);
    this.#errors.clear();
  }

  /** Passes on the present binding Secret, and the lines of a hosts file. */
  async refresh(binding: Binding | undefined, hosts = ''): Promise<void> {
    this.binding = binding ?? this.binding;
    if (hosts !== this.#hosts) writeFileSync(join(this.#folder, 'hosts'), hosts);
    this.#hosts = hosts;
    await this.#client.call('bind', this.binding);
  }

  async prepare(members: number): Promise<void> {
    this.reads = await this.#client.call('prepare', Math.min(members, 3));
    await this.#client.call('plantCanaries');
  }

  async startWriting(): Promise<void> {
    this.pool = new Availability(Date.now());
    await this.#client.call('write', pooled, { connectionMs: 8000, patienceMs: 0 });
    await this.#client.call('write', session, { connectionMs: foreverMs, patienceMs: 90_000 });
  }

  /** Starts writers on a node that is about to be cut off. Returns what stops them. */
  async writeOn(node: string): Promise<() => void> {
    const client = this.#start(launcherOn(node));
    await client.call('bind', this.binding);
    // Where the Service has all members, one of several connections is likely to reach the one on this node.
    for (const each of 'abc')
      await client.call('write', `${node}${each}${Date.now()}`, { connectionMs: foreverMs, patienceMs: 0 });
    await sleep(2000);
    return client.stop;
  }

  /** Locks a key from a node. Returns what stops that client. */
  async lockOn(node: string, key: string): Promise<() => void> {
    const client = this.#start(launcherOn(node));
    await client.call('bind', this.binding);
    await client.call('lock', key);
    return client.stop;
  }

  /** Tries to read and to write from elsewhere. An attempt without an `error` has succeeded. */
  async tryFrom(launcher: string[], binding: Binding): Promise<{ action: string; error?: string }[]> {
    const client = this.#start(launcher);
    const outcomeOf = (action: string, work: Promise<unknown>) =>
      Promise.race([
        work.then(
          () => ({ action }),
          (error: Error) => ({ action, error: error.message }),
        ),
        sleep(20_000, { action, error: 'no answer' }, { ref: false }),
      ]);
    const attempts = [
      outcomeOf('reads', client.call('readAll', binding)),
      outcomeOf('writes', client.call('writeAs', binding)),
    ];
    return Promise.all(attempts).finally(client.stop);
  }

  readUntilError(seconds: number): Promise<{ answeredMs: number; endedMs: number }> {
    return this.#client.call('readUntilError', seconds);
  }

  /** Writes without a pause for so long. Returns the writes per second. */
  saturate(seconds: number): Promise<number> {
    return this.#client.call('saturate', seconds);
  }

  /** See clients/outage-timer.ts. */
  timeOutage(delayMs: number): Promise<number> {
    return this.#client.call('timeOutage', delayMs);
  }

  startTimer(): Promise<void> {
    return this.#client.call('startTimer');
  }

  stopTimer(): Promise<number[]> {
    return this.#client.call('stopTimer');
  }

  pause(isPaused: boolean): Promise<void> {
    return this.#client.call('pause', isPaused);
  }

  insert(entries: Record<string, string>): Promise<void> {
    return this.#client.call('insert', entries);
  }

  runAs(binding: Binding, statements: string[]): Promise<void> {
    return this.#client.call('runAs', binding, statements);
  }

  writeAsTeam(team: string, binding: Binding, statement: string): Promise<void> {
    return this.#client.call('writeAsTeam', team, binding, statement);
  }

  /** Since the last call. */
  writesOfTeam(team: string): Promise<TeamWrites> {
    return this.#client.call('writesOfTeam', team);
  }

  /** Writes to every shard or partition. No check looks for these writes. */
  writeAs(binding: Binding): Promise<void> {
    return this.#client.call('writeAs', binding);
  }

  logIn(binding: Binding): Promise<boolean> {
    return this.#client.call('logIn', binding);
  }

  readAll(binding = this.binding): Promise<Record<string, string>> {
    return this.#client.call('readAll', binding);
  }

  settingsOf(member: Seen): Promise<Record<string, string>> {
    return this.#client.call('settings', this.#accessTo(member));
  }

  roleOf(member: Seen): Promise<Role | undefined> {
    return this.#client.call('role', this.#accessTo(member));
  }

  startOf(member: Seen): Promise<string | undefined> {
    return this.#client.call('startedAt', this.#accessTo(member));
  }

  byHand(action: string, member: Seen): Promise<void> {
    return this.#client.call('byHand', action, this.#accessTo(member));
  }

  async addLogins(member: Seen | undefined): Promise<Binding[]> {
    return member ? this.#client.call('addLogins', this.#accessTo(member)) : [];
  }

  changeSchema(seed: number, member: Seen): Promise<void> {
    return this.#client.call('changeSchema', seed, this.#accessTo(member));
  }

  dump(member: Seen): Promise<string | undefined> {
    return this.#client.call('dump', this.#accessTo(member));
  }

  #accessTo({ metadata }: Seen): Access {
    const cluster = this.#target;
    const { members, password } = entriesOf(cluster.secret?.(`${cluster.name}-password`));
    const member = `${metadata.name}.${cluster.name}.${cluster.namespace}.svc`;
    return { binding: this.binding, adminPassword: members ?? password, member };
  }

  stop(): void {
    this.#client.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
