import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { serviceHosts } from '../../../libs/sandbox/node/hosts.ts';
import type { Moment } from '../checks/moments.ts';
import { entriesOf, type Seen } from '../checks/objects.ts';
import type { Acknowledged } from '../checks/writes.ts';
import type { Access, Binding } from '../clients/driver.ts';
import type { Report } from '../clients/main.ts';
import { type Client, startClient } from '../clients/start.ts';
import type { Cluster } from './cluster.ts';
import { launcherOn } from './nodes.ts';
import type { Timeline } from './timeline.ts';

/** Availability is what this writer sees. It reconnects as a pool does, so it notices a login that no longer works. */
const pooled = 'pool';

/** The other writers keep their connection, also to a member that has been deposed. */
const foreverMs = 86_400_000;

/** The clients of a cluster, and what they have seen. */
export class Application {
  acknowledged: Acknowledged[] = [];
  outage: Moment['outage'];
  /** Like a pod, it keeps the last content of a Secret that is deleted. */
  binding: Binding = {};
  lastWriteMs = Date.now();
  longestPauseMs = 0;
  #hosts = '';
  /** The kinds of error in this outage. */
  readonly #errors = new Set<string>();
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-client-'));
  readonly #client: Client;
  readonly #cluster: Cluster;
  readonly #timeline: Timeline;

  constructor(cluster: Cluster, timeline: Timeline, dns = '127.0.0.1') {
    [this.#cluster, this.#timeline] = [cluster, timeline];
    const search = `search cluster.local svc.cluster.local ${cluster.namespace}.svc.cluster.local`;
    writeFileSync(
      join(this.#folder, 'resolv.conf'),
      `nameserver ${dns}\n${search}\noptions ndots:5 timeout:1\n`,
    );
    writeFileSync(join(this.#folder, 'hosts'), '');
    this.#client = this.#start();
  }

  #start(launcher?: string[]): Client {
    return startClient(this.#cluster.engine.name, this.#folder, (report) => this.#see(report), launcher);
  }

  #see(report: Report): void {
    if ('slot' in report) this.acknowledged.push(report);
    if (report.writer !== pooled) return;
    if ('error' in report) {
      this.outage = { sinceMs: this.lastWriteMs, error: report.error };
      const kind = report.error.replace(/\d+/g, '');
      if (!this.#errors.has(kind)) this.#timeline.add('client', report.error);
      this.#errors.add(kind);
    } else {
      const seconds = ((report.atMs - this.lastWriteMs) / 1000).toFixed(1);
      if (this.outage) this.#timeline.add('client', `writes resume after ${seconds} s`);
      this.longestPauseMs = Math.max(this.longestPauseMs, report.atMs - this.lastWriteMs);
      this.#errors.clear();
      [this.outage, this.lastWriteMs] = [undefined, report.atMs];
    }
  }

  /** Passes on the present binding Secret and, in the sandbox, the present addresses. */
  async refresh(): Promise<void> {
    const cluster = this.#cluster;
    const secret = cluster.secret(cluster.secretName('app'));
    if (secret) this.binding = entriesOf(secret);
    await this.#client.call('bind', this.binding);
    if (cluster.place.bench.kubernetes === 'real') return;
    const services = await cluster.list(resourceTypes.service);
    const hosts = serviceHosts(services as KubeObject[], cluster.pods as KubeObject[], cluster.namespace);
    if (hosts !== this.#hosts) writeFileSync(join(this.#folder, 'hosts'), hosts);
    this.#hosts = hosts;
  }

  prepare(): Promise<void> {
    return this.#client.call('prepare');
  }

  async startWriting(): Promise<void> {
    this.lastWriteMs = Date.now();
    await this.#client.call('write', pooled, 8000);
    await this.#client.call('write', 'session', foreverMs);
  }

  /** Starts writers on a node that is about to be cut off. Returns what stops them. */
  async writeOn(node: string): Promise<() => void> {
    const client = this.#start(launcherOn(node));
    await client.call('bind', this.binding);
    // Where the Service has all members, one of several connections is likely to reach the one on this node.
    for (const each of 'abc') await client.call('write', `${node}${each}${Date.now()}`, foreverMs);
    await sleep(2000);
    return client.stop;
  }

  /** Writes without a pause for so long. Returns the writes per second. */
  saturate(seconds: number): Promise<number> {
    return this.#client.call('saturate', seconds);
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

  byHand(action: string, member: Seen): Promise<void> {
    return this.#client.call('byHand', action, this.#accessTo(member));
  }

  changeSchema(seed: number, member: Seen): Promise<void> {
    return this.#client.call('changeSchema', seed, this.#accessTo(member));
  }

  dump(member: Seen): Promise<string | undefined> {
    return this.#client.call('dump', this.#accessTo(member));
  }

  #accessTo({ metadata }: Seen): Access {
    const cluster = this.#cluster;
    const { members, password } = entriesOf(cluster.secret(cluster.secretName('password')));
    const member = `${metadata.name}.${cluster.name}.${cluster.namespace}.svc`;
    return { binding: this.binding, adminPassword: members ?? password, member };
  }

  stop(): void {
    this.#client.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
