import { join, resolve } from 'node:path';
import { engineOf, engines } from '../../../libs/engines/index.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { untilServed } from '../../../libs/inspect/fleet/clusters.ts';
import { readManifests } from '../../../libs/inspect/forecast/manifest.ts';
import { paintFor } from '../../../libs/inspect/text/paint.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import type { Example } from '../../../libs/reconciler/example.ts';
import { findMachine } from '../../../libs/sandbox/node/machine.ts';
import { shownUrl } from '../../../libs/service/access.ts';
import { runFolder } from '../run-folder.ts';
import { confirm } from '../show/confirm.ts';
import { logTo } from '../show/log.ts';
import { showProgress } from '../show/progress.ts';
import { openScreen, type Screen } from '../show/screen.ts';
import { howToReach, thingsToTry } from '../show/things-to-try.ts';
import { ensurePrograms } from '../toolchain/ensure.ts';
import { isOnPath } from '../toolchain/find.ts';
import { installedImages } from '../toolchain/images.ts';
import { type ProgramPaths, programsNeeded, programVariables } from '../toolchain/programs.ts';
import { requestedWorkers } from '../workers/scale.ts';
import { applyFile } from './apply.ts';
import { givenFromOutside, type Stack, startStack } from './stack.ts';
import { reportSubstitutions } from './substitutions.ts';

export interface UpOptions {
  /** The engine whose example is wanted. */
  example?: string;
  file?: string[];
  dir: string;
  /** If set, the services run as separate processes. */
  workers?: number;
  install: boolean;
  yes?: true;
  verbose?: true;
}

const examplesFolder = join(import.meta.dirname, '../../../deploy/examples');

/** `quorate up`: starts everything, shows progress, and stops on Ctrl-C. */
export async function up(options: UpOptions): Promise<void> {
  const screen = openScreen(process.stdout);
  const say = (text: string) =>
    screen.line(`[${(performance.now() / 1000).toFixed(1).padStart(5)} s] ${text}`);
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => stop.abort());

  const dir = resolve(options.dir);
  const example = engineOf(options.example ?? '')?.example;
  if (options.example !== undefined && example === undefined)
    throw new QuorateError('CONFIG_INVALID', `${options.example} has no example`);
  // For a user's own file, only the first example's servers are installed.
  const needed = [example ?? engines[0]?.example].flatMap((each) => each?.servers ?? []);
  const given = givenFromOutside(process.env, dir);
  const programs = await ensurePrograms(
    programsNeeded({
      kube: given.kubeconfig !== undefined,
      nats: given.natsUrl !== undefined,
      redis: given.redisUrl !== undefined,
    }),
    say,
    {
      install: options.install,
      servers: given.kubeconfig ? [] : needed,
      mayUseSudo: async (packages) => options.yes ?? askForSudo(packages),
      progress: downloadProgress(screen, say),
    },
  );
  // Tests bubblewrap before anything starts, because some machines forbid it.
  if (programs.bwrap !== undefined) await findMachine(programVariables(programs));

  let stack: Stack | undefined;
  try {
    const images = await installedImages(engines.flatMap((engine) => engine.example?.servers ?? []));
    const { workers } = options;
    const layout = workers === undefined ? { services: ['operator' as const] } : { workers };
    stack = await startStack({ dir, programs, images, ...layout, report: say, signal: stop.signal });
    introduce(stack, given, say);
    const following = {
      screen,
      say,
      signal: stop.signal,
      isSandbox: given.kubeconfig === undefined,
      isBrief: !options.verbose,
    };
    await follow(stack, example, options.file ?? [], programs, following);
  } catch (error) {
    // Ctrl-C during startup is not a failure.
    if (!stop.signal.aborted) throw error;
  } finally {
    screen.region([]);
    if (stack !== undefined) {
      say('Stopping');
      await stack.stop();
      say('All processes are stopped.');
    }
  }
}

async function askForSudo(packages: string[]): Promise<boolean> {
  if (process.stdin.isTTY)
    return confirm(`Install ${packages.join(', ')} with sudo apt-get?`, process.stdin, process.stderr);
  console.error('There is no terminal for a prompt. Use --yes to install missing packages with sudo.');
  return false;
}

/** A terminal shows it in place. A log gets a line now and then. */
function downloadProgress(screen: Screen, say: (text: string) => void): (text: string) => void {
  let printedMs = performance.now();
  return (text) => {
    if (screen.isTerminal) return screen.region(text === '' ? [] : [text]);
    if (text === '' || performance.now() - printedMs < 10_000) return;
    printedMs = performance.now();
    say(text);
  };
}

function introduce(
  stack: Stack,
  given: ReturnType<typeof givenFromOutside>,
  say: (text: string) => void,
): void {
  const origin = (value: unknown, own: string) => (value === undefined ? own : 'given');
  const parts = [
    `Kubernetes: ${origin(given.kubeconfig, 'the embedded sandbox')}`,
    `NATS: ${shownUrl(stack.natsUrl)} (${origin(given.natsUrl, 'started here')})`,
    `Redis: ${shownUrl(stack.redisUrl)} (${origin(given.redisUrl, 'started here')})`,
  ];
  say(parts.join('; '));
  say(`Logs: ${runFolder(stack.dir).logs}`);
}

async function clusterNameOf({ file }: Example): Promise<string | undefined> {
  const { manifests } = await readManifests(join(examplesFolder, file), 'default', engines);
  return manifests[0]?.key.name;
}

async function scaleOnRequest(stack: Stack, say: (text: string) => void, signal: AbortSignal): Promise<void> {
  for await (const count of requestedWorkers(stack.dir, signal)) {
    await stack.scaleWorkers(count);
    say(`Running: ${stack.processes.map(({ name }) => name).join(', ')}`);
  }
}

interface Following {
  screen: Screen;
  say(text: string): void;
  signal: AbortSignal;
  isSandbox: boolean;
  isBrief: boolean;
}

/** Applies the files, and shows progress until Ctrl-C. */
async function follow(
  stack: Stack,
  example: Example | undefined,
  own: string[],
  programs: ProgramPaths,
  { screen, say, signal, isSandbox, isBrief }: Following,
): Promise<void> {
  const since = new Date();
  const kube = connectKube({
    id: process.env['QUORATE_KUBE'] ?? 'local',
    kubeconfigPath: stack.kubeconfigPath,
  });
  const end = new AbortController();
  try {
    await untilServed(kube, engines, signal);
    // The user may apply a cluster as soon as this is printed.
    say(`Running: ${stack.processes.map(({ name }) => name).join(', ')}`);
    screen.line(`KUBECONFIG=${stack.kubeconfigPath}`);
    // An example asks for no version, so the machine's is as good as any.
    const exempt = example && isBrief ? await clusterNameOf(example) : undefined;
    const following = AbortSignal.any([signal, end.signal]);
    const view = { screen, say, paint: paintFor(process.stdout), log: logTo(say) };
    const progress = showProgress({
      kube,
      natsUrl: stack.natsUrl,
      engines,
      since,
      isBrief,
      signal: following,
      ...view,
    });
    const work = async () => {
      const kubectlPath = programs.kubectl ?? 'kubectl';
      const kubectl = {
        path: kubectlPath,
        kubeconfigPath: stack.kubeconfigPath,
        cacheDir: runFolder(stack.dir).kubectlCache,
      };
      const files = [...(example ? [join(examplesFolder, example.file)] : []), ...own];
      const keys: string[] = [];
      for (const file of files) keys.push(...(await applyFile(kubectl, file, engines)));
      for (const key of keys) say(`Applied ${key}`);
      await progress.untilEnded(keys);
      if (signal.aborted) return;
      const place = { path: kubectlPath, onPath: isOnPath(kubectlPath) };
      const tries = example ? thingsToTry(example) : [];
      for (const line of ['', ...howToReach(stack.kubeconfigPath, place), '', ...tries]) screen.line(line);
      say('Running until Ctrl-C.');
    };
    const substitutions =
      isSandbox && reportSubstitutions({ kube, log: view.log, signal: following }, say, exempt);
    await Promise.all([work(), progress.ended, substitutions, scaleOnRequest(stack, say, following)]);
  } finally {
    // A rejected file also stops the progress output.
    end.abort();
    await kube.close();
  }
}
