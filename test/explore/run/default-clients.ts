import { isTrue } from '../checks/objects.ts';
import type { Binding } from '../clients/driver.ts';
import { type ApplicationPod, findApplicationPod } from './application-pods.ts';
import { DefaultClientProcess, nodeClient } from './default-client.ts';
import type { Run } from './run.ts';

const everyMs = 1000;
/** One that has had no success for so long is not working. */
const idleMs = 6000;

export const throughPooler = (binding: Binding): Binding => ({
  ...binding,
  host: binding['host']?.replace('-primary.', '-pooler.') ?? '',
});

/** The application pods are in another namespace. */
function admitsOtherNamespaces({ cluster }: Run): boolean {
  const { clients, defaultClients } = Object(cluster.resource?.spec?.['networkPolicy']);
  return clients !== undefined || defaultClients !== 'Namespace';
}

/**
 * The applications with default settings: one on the binding Secret, and one on the pooler if there is one. They are restarted
 * only where docs/operations/client-failover.md says that an application must be.
 */
export class DefaultClients {
  readonly #running = new Map<string, { client: DefaultClientProcess; login: string; pod: ApplicationPod }>();
  /** The four nodes have the node agent, and the sandbox does not. */
  readonly #hasAgent: boolean;
  #isOver = false;

  constructor(hasAgent: boolean) {
    this.#hasAgent = hasAgent;
  }

  /** Otherwise they run on this machine, which a NetworkPolicy does not keep out, and where the node agent does not find them. */
  #runInPods(run: Run): boolean {
    return this.#hasAgent && admitsOtherNamespaces(run);
  }

  #mustWork(run: Run): boolean {
    const { round, cluster, size } = run;
    const isFenced =
      this.#runInPods(run) &&
      cluster.engine.name !== 'app' &&
      size > 1 &&
      round.faults === 1 &&
      !round.mayStopWrites;
    return round.before !== undefined && (!round.silence || (round.silence === 'lasting' && isFenced));
  }

  /** Starts and stops them as the cluster changes. */
  async refresh(run: Run): Promise<void> {
    const { cluster, application } = run;
    const binding = this.#mustWork(run) ? application.binding : undefined;
    const hasPooler =
      cluster.resource?.spec?.['pooler'] &&
      (this.#running.has('pooler') ||
        cluster.pods.some(
          (pod) => pod.metadata.name.startsWith(`${cluster.name}-pooler`) && isTrue(pod, 'Ready'),
        ));
    await this.#keep(run, 'defaults', binding);
    await this.#keep(run, 'pooler', binding && hasPooler ? throughPooler(binding) : undefined);
  }

  async #keep(run: Run, name: string, binding: Binding | undefined): Promise<void> {
    const [present, login] = [this.#running.get(name), JSON.stringify([binding, this.#runInPods(run)])];
    if (present && present.login === login && !present.pod.isLost()) return;
    present?.client.stop();
    this.#running.delete(name);
    if (!binding || this.#isOver) return;
    const { cluster, application, timeline } = run;
    const pod = this.#runInPods(run)
      ? await findApplicationPod(cluster)
      : { launcher: [], isLost: () => false };
    if (!pod || this.#isOver) return;
    const command = [
      ...pod.launcher,
      ...application.resolver(),
      ...nodeClient(cluster.engine.name, everyMs, 'workarounds'),
    ];
    const tell = (line: string) => timeline.add('client', `${name}: ${line}`);
    tell('started');
    this.#running.set(name, { client: new DefaultClientProcess(command, binding, tell), login, pod });
  }

  /** What has had no success since then. */
  stuck(sinceMs: number = Date.now() - idleMs, waiterLagMs = 0): string[] {
    return [...this.#running].flatMap(([name, { client }]) =>
      client.stuckSince(sinceMs, waiterLagMs).map((each) => `${name} ${each}`),
    );
  }

  lastWriteMs(): number {
    return Math.max(0, ...this.#running.values().map(({ client }) => client.lastWriteMs));
  }

  /** A step must find their connections open. */
  async untilWorking(run: Run): Promise<void> {
    const sinceMs = Date.now();
    const work = () => this.#running.size > 0 && this.stuck(sinceMs).length === 0;
    if (this.#isOver || (await run.until(work, 90_000, 200))) return;
    run.report([
      {
        rule: 'connection-stuck',
        evidence: `it is Ready, but: ${this.stuck(sinceMs).join('; ') || 'no client runs'}`,
      },
    ]);
  }

  stop(): void {
    this.#isOver = true;
    for (const { client } of this.#running.values()) client.stop();
    this.#running.clear();
  }
}
