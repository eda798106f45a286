import type { Binding } from '../../explore/clients/driver.ts';
import { steadyAfterMs } from '../../explore/clients/outage-timer.ts';
import { findApplicationPod } from '../../explore/run/application-pods.ts';
import { DefaultClientProcess } from '../../explore/run/default-client.ts';
import type { Run } from '../../explore/run/run.ts';
import type { Step } from '../../explore/step.ts';
import type { Sample } from './table.ts';

export interface Contestant {
  name: string;
  command: string[];
  binding: Binding;
  /** In a pod, and so under a node agent. Otherwise on this machine, which has kube-proxy but no agent. */
  hasAgent: boolean;
}

/** A client hangs if it is still stuck so long after the cluster's first write, and once those under an agent work. */
const patienceMs = 15_000;
/** Some databases go on with a hung disk, and pause when its member is fenced. */
const delaysMs: Record<string, number> = { 'power-off': 2000, 'hang-disk': 18_000 };
const steadyMs = 1500;

/** Clients that go through the same events side by side. */
export class Contest {
  readonly #clients = new Map<string, DefaultClientProcess>();
  readonly #run: Run;
  readonly #contestants: Contestant[];

  constructor(run: Run, contestants: Contestant[]) {
    [this.#run, this.#contestants] = [run, contestants];
  }

  #workSince = (atMs: number, some = this.#contestants): boolean =>
    some.every(({ name }) => this.#clients.get(name)?.stuckSince(atMs).length === 0);

  /** Starts those that do not run, as after they hung. */
  async #start(): Promise<void> {
    const run = this.#run;
    for (const { name, command, binding, hasAgent } of this.#contestants) {
      if (this.#clients.has(name)) continue;
      const pod = hasAgent ? await findApplicationPod(run.cluster) : { launcher: [] };
      if (!pod) throw new Error('no application pod runs');
      const tell = (line: string) => run.timeline.add('client', `${name}: ${line}`);
      const whole = [...pod.launcher, ...run.application.resolver(), ...command];
      this.#clients.set(name, new DefaultClientProcess(whole, binding, tell));
    }
  }

  /** `clusterMs` is the pause of clients that open a connection for each write. */
  async measure(
    step: Step,
    take: (step: Step) => Promise<void>,
  ): Promise<{ clusterMs: number; samples: Map<string, Sample> }> {
    await this.#start();
    const [run, readyMs] = [this.#run, Date.now()];
    if (!(await run.until(() => this.#workSince(readyMs), 90_000, 200)))
      throw new Error('a client does not work');
    // The phase of Quorate's health polls must not repeat.
    await run.sleep(500 + Math.random() * 2000);
    for (const client of this.#clients.values()) client.takePauses();
    const delayMs = delaysMs[step.do];
    const isPlanned = delayMs === undefined;
    const [clusterMs] = await Promise.all([isPlanned ? 0 : run.application.timeOutage(delayMs), take(step)]);
    const resumedMs = Date.now();
    if (isPlanned) await take({ do: 'settle' });
    const recently = (): number => Math.max(resumedMs, Date.now() - steadyMs);
    // `timeOutage` has waited for some of it.
    await run.until(() => this.#workSince(recently()), patienceMs - steadyAfterMs, 200);
    const underAgent = this.#contestants.filter(({ hasAgent }) => hasAgent);
    await run.until(() => this.#workSince(recently(), underAgent), 30_000, 200);
    const samples = new Map(
      [...this.#clients].map(([name, client]) => [name, this.#sample(name, client, recently())]),
    );
    if (!isPlanned) await take({ do: 'settle' });
    return { clusterMs, samples };
  }

  #sample(name: string, client: DefaultClientProcess, sinceMs: number): Sample {
    const [sample, stuck] = [client.takePauses(), client.stuckSince(sinceMs)];
    if (stuck.length === 0) return sample;
    client.stop();
    this.#clients.delete(name);
    for (const each of stuck) sample[each.startsWith('waiter') ? 'waiterMs' : 'writeMs'] = Infinity;
    return sample;
  }

  [Symbol.dispose](): void {
    for (const client of this.#clients.values()) client.stop();
  }
}
