import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import type { Kubectl } from '../e2e/bench/kubectl.ts';
import { resolvingBy } from '../explore/clients/start.ts';
import { until } from '../support/wait.ts';
import type { Work } from './app.ts';

type Variables = Record<string, string | undefined>;

/** A Secret, as a pod would mount it. */
export interface Mounted {
  folder: string;
  entry(key: string): string;
  file(key: string): string;
}

/** Two cores also run the databases. */
export const javaOptions = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx512m'];

/** What a program has: its packages, its namespace's Secrets and the cluster's DNS. All output goes to `output.log`. */
export class Workplace implements Disposable {
  readonly folder: string;
  readonly packages: string;
  readonly #kubectl: Kubectl;
  readonly #namespace: string;
  readonly #launcher: string[];
  readonly #running = new Set<ChildProcess>();

  /** `launcher` runs the programs elsewhere. */
  constructor(given: {
    folder: string;
    packages: string;
    kubectl: Kubectl;
    namespace: string;
    dns: string;
    launcher?: string[];
  }) {
    this.#launcher = given.launcher ?? [];
    [this.folder, this.packages] = [given.folder, given.packages];
    [this.#kubectl, this.#namespace] = [given.kubectl, given.namespace];
    this.write('resolv.conf', `nameserver ${given.dns}\nsearch cluster.local\noptions ndots:5\n`);
    this.write('hosts', '127.0.0.1 localhost\n');
  }

  write(name: string, text: string): string {
    writeFileSync(join(this.folder, name), text);
    return join(this.folder, name);
  }

  get python(): string {
    return join(this.packages, 'python/bin/python');
  }

  java(...args: string[]): string[] {
    return ['java', ...javaOptions, '-cp', join(this.packages, 'lib/*'), ...args];
  }

  async mount(secret: string, path = secret): Promise<Mounted> {
    const entries = entriesOf(await this.#kubectl.get('secret', secret, '--namespace', this.#namespace));
    const folder = join(this.folder, path);
    mkdirSync(folder, { recursive: true });
    for (const [key, value] of Object.entries(entries)) writeFileSync(join(folder, key), value);
    function entry(key: string): string {
      if (entries[key] === undefined) throw new Error(`Secret ${secret} has no key ${key}`);
      return entries[key];
    }
    return { folder, entry, file: (key) => entry(key) && join(folder, key) };
  }

  /** Starts a program that runs until the end. */
  serve(command: string[], variables: Variables = {}): ChildProcess {
    const [program = '', ...args] = [...this.#launcher, ...resolvingBy(this.folder), ...command];
    // It gets neither this machine's proxy nor its user's logins.
    const { PATH, KUBE_RUN, KUBE_CACHE } = process.env;
    const env = { PATH, KUBE_RUN, KUBE_CACHE, HOME: this.folder, PYTHONUNBUFFERED: '1', ...variables };
    const child = spawn(program, args, { cwd: this.folder, env, detached: true });
    for (const output of [child.stdout, child.stderr])
      output.on('data', (text) => appendFileSync(join(this.folder, 'output.log'), text));
    child.stdin.on('error', () => undefined);
    this.#running.add(child.on('exit', () => this.#running.delete(child)));
    return child;
  }

  /** Runs a program to its end, and returns its output. */
  async run(command: string[], variables: Variables = {}, input = ''): Promise<string> {
    const child = this.serve(command, variables);
    const [output, errors]: [string[], string[]] = [[], []];
    child.stdout?.on('data', (text) => output.push(String(text)));
    child.stderr?.on('data', (text) => errors.push(String(text)));
    child.stdin?.end(input);
    const [code] = await once(child, 'close', { signal: AbortSignal.timeout(300_000) });
    if (code !== 0)
      throw new Error(`${command.at(-1)} has exited with ${code}: ${errors.join('').slice(-800)}`);
    return output.join('');
  }

  /** For a name that only the cluster's DNS knows. */
  get(url: string): Promise<string> {
    return this.run(['curl', '--silent', '--show-error', '--fail', '--globoff', '--max-time', '30', url]);
  }

  /** Starts a program that takes a record on each line, and answers `records: A B …` or `error: TEXT`. */
  converse(command: string[], variables: Variables = {}): Work {
    const child = this.serve(command, variables);
    const answers: string[] = [];
    if (child.stdout)
      createInterface(child.stdout).on(
        'line',
        (line) => /^(records|error):/.test(line) && answers.push(line),
      );
    return async (record) => {
      child.stdin?.write(`${record}\n`);
      const answer = await this.until(`it answers for ${record}`, child, () => answers.shift());
      if (answer.startsWith('error:')) throw new Error(answer);
      return answer.split(' ').slice(1);
    };
  }

  /** Fails at once if that program ends. Keycloak's migrations take minutes while three members share two cores. */
  until<Answer>(what: string, child: ChildProcess, condition: () => Answer | Promise<Answer>) {
    return until(
      what,
      () => {
        if (!this.#running.has(child)) throw new Ended(`the program has ended before ${what}`);
        return condition();
      },
      600_000,
    );
  }

  [Symbol.dispose](): void {
    for (const { pid } of this.#running) if (pid) process.kill(-pid, 'SIGKILL');
  }
}

export class Ended extends Error {}
