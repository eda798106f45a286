import { execFile } from 'node:child_process';
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import { canary } from '../../e2e/canary.ts';
import { type Snapshot, snapshotOf } from '../checks/equality.ts';
import type { Finding, Rule } from '../checks/finding.ts';
import type { IncidentVerdict, Injected } from '../checks/incidents.ts';
import { createMonitor } from '../checks/moments.ts';
import { type Fields, isPrimary } from '../checks/objects.ts';
import { type CommandResult, judgeCommand } from '../checks/operations.ts';
import { judgeCanaries } from '../checks/rights.ts';
import { createSecretSearch } from '../checks/secrets.ts';
import type { PlanVerdict } from '../checks/shown.ts';
import type { Binding, Role } from '../clients/driver.ts';
import { allowEdit } from './allowances.ts';
import type { Application } from './application.ts';
import type { Cluster } from './cluster.ts';
import type { DefaultClients } from './default-clients.ts';
import { type Measured, Round } from './round.ts';
import { Spec } from './spec.ts';
import type { Surroundings } from './surroundings.ts';
import type { Timeline } from './timeline.ts';

type Parts = Pick<
  Run,
  'cluster' | 'application' | 'defaults' | 'surroundings' | 'timeline' | 'signal' | 'onFinding'
>;

interface Ended extends CommandResult {
  stdout: string;
  /** `undefined` if it ran into its time limit. */
  exitCode: number | undefined;
}

interface CommandOptions {
  input?: object | undefined;
  limitMs?: number;
  /** In a shell whose default namespace is not the cluster's. */
  isPasted?: true;
  /** Another user's. */
  kubeconfig?: string;
  /** The cluster may not be in a state for it. */
  mayRefuse?: boolean;
}

/** The state of one history while it runs, and what its operations have in common. */
export class Run {
  declare readonly cluster: Cluster;
  declare readonly application: Application;
  declare readonly defaults: DefaultClients;
  declare readonly surroundings: Surroundings;
  declare readonly timeline: Timeline;
  declare readonly signal: AbortSignal;
  declare readonly onFinding: (finding: Finding) => void;
  readonly spec: Spec;
  /** Ends with the history. */
  readonly cleanup = new AsyncDisposableStack();
  readonly monitor = createMonitor();
  readonly secrets = createSecretSearch(canary);
  /** The first of each rule. */
  readonly findings: Finding[] = [];
  readonly backups: { name: string; beganMs: number }[] = [];
  readonly rounds: Measured[] = [];
  /** Of each edit that was compared with its plan. */
  readonly plans: PlanVerdict['verdict'][] = [];
  /** Of each fault that was compared with its incident. */
  readonly incidents: IncidentVerdict[] = [];
  /** The last fault of a member. */
  injected: Injected | undefined;
  /** For each round, the rules that were in force once all its steps were taken. */
  readonly applied: Set<Rule>[] = [];
  /** The uids of the Backups and Restores that failed in earlier rounds. */
  readonly judged = new Set<string | undefined>();
  round = new Round();
  /** The cluster when it was new, and how many members it had. */
  fresh: Snapshot | undefined;
  size = 0;
  hasWorkload = false;
  /** The part of `spec.backup` that names its bucket, once it has one. */
  bucket: Fields | undefined;
  /** What a restore must give back: logins, and the bytes of each data PVC. */
  logins: Binding[] = [];
  sizesAtBackup: number[] = [];
  #resizedMs: number | undefined;

  constructor(parts: Parts, spec: Fields) {
    Object.assign(this, parts);
    this.spec = new Spec(spec, (patch) => {
      this.allow(patch);
      return parts.cluster.patch({ spec: patch });
    });
  }

  /** Tells the checks of an edit. */
  allow(patch: Fields): void {
    allowEdit(this.round, patch);
    // The members of an App share no data, so a scale-in drops what the added ones took.
    if (this.cluster.engine.name !== 'app' || !('members' in patch)) return;
    this.#resizedMs ??= Date.now();
    this.round.mayLoseSince(this.#resizedMs);
  }

  applies(...rules: Rule[]): void {
    for (const rule of rules) this.applied.at(-1)?.add(rule);
  }

  /** For a cluster that is Ready. */
  async beginRound(): Promise<void> {
    const { cluster, application, round } = this;
    const roles: Record<string, Role> = {};
    await Promise.all(
      cluster.members.map(async (pod) => {
        const role = await this.attempt(application.roleOf(pod));
        if (role || cluster.members.some(isPrimary))
          roles[pod.metadata.name] = role ?? { leads: isPrimary(pod) };
      }),
    );
    cluster.leaders = Object.keys(roles).filter((name) => roles[name]?.leads);
    for (const [name, { movesFreely }] of Object.entries(roles)) if (movesFreely) delete roles[name];
    for (const [name, { leads }] of Object.entries(roles))
      if (leads && round.roles[name]?.leads === false && !round.calledFor.has('failover'))
        this.report([{ rule: 'needless-failover', evidence: `${name} became the leader` }]);
    this.round = new Round(cluster.members, roles);
    // A member without a volume cannot return.
    if (this.spec.current()['persistence'] === false) this.round.calledFor.add('replacement');
    await this.defaults.untilWorking(this);
  }

  report(findings: Finding[]): void {
    for (const finding of findings) {
      if (this.findings.some(({ rule }) => rule === finding.rule)) continue;
      this.findings.push(finding);
      this.timeline.add(
        'FOUND',
        `${finding.rule}, at a load of ${loadavg()[0]?.toFixed(1)}: ${finding.evidence}`,
      );
      this.onFinding(finding);
    }
  }

  /** Check 6, for whatever Quorate or a server shows. */
  search(place: string, text: string): void {
    this.report([...this.secrets.search(place, text), ...judgeCanaries(place, text)]);
  }

  giveUp(evidence: string): false {
    this.report([{ rule: 'never-ready', evidence }]);
    return false;
  }

  sleep(durationMs: number): Promise<void> {
    return sleep(durationMs, undefined, { signal: this.signal });
  }

  /** For what may fail amid faults. The timeline has the error. */
  attempt<Result>(work: Promise<Result>): Promise<Result | undefined> {
    return work.catch((error: unknown) => {
      this.timeline.track('result', 'error', messageOf(error));
      return undefined;
    });
  }

  /** The first truthy answer, or `undefined` after the limit. An error is no answer. */
  async until<Answer>(
    ask: () => Answer | Promise<Answer>,
    limitMs: number,
    everyMs = 1000,
  ): Promise<Answer | undefined> {
    for (const endMs = Date.now() + limitMs; Date.now() < endMs; await this.sleep(everyMs)) {
      const answer = await this.attempt((async () => ask())());
      if (answer) return answer;
    }
    return undefined;
  }

  /** Runs a line that begins with `kubectl` or `quorate`, without a shell. Double quotes keep words together. */
  async command(
    line: string,
    { input, limitMs = 120_000, isPasted, kubeconfig, mayRefuse = false }: CommandOptions = {},
  ): Promise<Ended> {
    const { bench, kubectl } = this.cluster.place;
    const [name, ...words] = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    const [program = '', ...args] =
      name === 'kubectl'
        ? [process.env['KUBECTL'] ?? name, ...words]
        : [process.execPath, 'services/cli/main.ts', ...words];
    const env = {
      ...process.env,
      KUBECONFIG: kubeconfig ?? (isPasted ? bench.kubeconfig : kubectl.kubeconfigPath),
      NATS_URL: kubeconfig ? undefined : bench.natsUrl,
    };
    const result = await new Promise<Ended>((resolve) => {
      const { stdin } = execFile(
        program,
        args,
        { env, timeout: limitMs, maxBuffer: 1 << 28 },
        (error, stdout, stderr) =>
          resolve({
            isDone: error === null,
            output: stdout + stderr,
            stdout,
            exitCode: error === null ? 0 : typeof error.code === 'number' ? error.code : undefined,
            isKilled: Boolean(error?.signal && !error.killed),
          }),
      );
      // A command need not read its input.
      stdin?.on('error', () => undefined).end(input && JSON.stringify(input));
    });
    this.timeline.add(
      'result',
      `${line}: ${result.isDone ? 'done' : `failed: ${result.output.slice(-300)}`}`,
    );
    const mayFail = mayRefuse || this.round.isHindered || this.round.restores > 0;
    if (name === 'quorate') this.report(judgeCommand(line, result, mayFail));
    // kubectl prints what it was asked for, and a preview may quote the user's own manifest.
    if (name === 'quorate' && !input) this.search(`the output of ${line}`, result.output);
    return result;
  }

  async snapshot(): Promise<Snapshot> {
    const { cluster, application } = this;
    const settings = await Promise.all(cluster.members.map((member) => application.settingsOf(member)));
    return snapshotOf(cluster.name, await cluster.objects(), settings);
  }
}
