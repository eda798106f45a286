import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { isError } from '../../../libs/errors/catalogue.ts';
import type { Endpoints } from '../../../libs/inspect/fleet/endpoints.ts';
import { decodeRecording } from '../../../libs/reconciler/recording.ts';
import { readConfig, settings } from '../../../libs/service/config.ts';
import { installed } from '../remote/connect.ts';
import { findEndpoints } from '../remote/endpoints.ts';
import { logTo } from '../show/log.ts';

interface UiOptions {
  allowApply?: true;
  namespace?: string;
  port: number;
  open: boolean;
  from?: string;
  export?: string;
  kube?: string;
  dir: string;
}

const help = `
Connects to the "quorate up" running in this folder, or to the Quorate installed in your
kubeconfig's Kubernetes cluster. It listens on localhost only. The printed URL contains the
access key. See docs/operations/console.md.

Examples:
  quorate ui
  quorate ui --allow-apply
  quorate ui --from incident.quorate --export incident.html`;

export function addUi(program: Command): void {
  program
    .command('ui')
    .description('open the console in a browser: current state, history and edit previews')
    .option('--allow-apply', 'allow applying edits from the console, which is otherwise read-only')
    .option('-n, --namespace <namespace>', 'only the clusters of this namespace')
    .option('--port <port>', 'port to listen on; 0 picks a free one', parsePort, 0)
    .option('--no-open', 'only print the address')
    .option('--from <file>', 'show an exported recording')
    .option('--export <file>', 'write an HTML file instead, with the --from recording embedded')
    .option('--kube <id>', 'ID of the Kubernetes cluster (default: QUORATE_KUBE or local)')
    .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
    .addHelpText('after', help)
    .action(ui);
}

function parsePort(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError('Use a number from 0 to 65535.');
}

const log = logTo((line) => console.error(line));

async function ui(options: UiOptions): Promise<void> {
  const stop = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM'] as const) process.on(name, () => stop.abort());
  const place =
    options.from === undefined && options.export === undefined ? await placeOf(options) : undefined;
  try {
    await (place ? showLive(place, options, stop.signal) : showRecordings(options, stop.signal));
  } finally {
    stop.abort();
  }
}

async function placeOf({ dir, kube }: UiOptions): Promise<Endpoints | undefined> {
  try {
    return await findEndpoints(dir, kube);
  } catch (error) {
    if (!isError(error, 'CONFIG_INVALID') || process.env['KUBECONFIG']) throw error;
    console.error(
      'There is no kubeconfig, and no "quorate up" runs here. The page shows the recordings that you drop on it.',
    );
    return undefined;
  }
}

async function showLive(place: Endpoints, options: UiOptions, signal: AbortSignal): Promise<void> {
  // Imported lazily, so that other commands start faster.
  const { runConsole } = await import('../../console/server/console.ts');
  const release = installed();
  if (release) console.error(`It uses the Quorate in the namespace ${release.namespace}.`);
  else if (place.natsUrl === undefined)
    console.error(
      'No installed Quorate was found, so there are no records. Name its namespace with --quorate-namespace.',
    );
  const config = readConfig(settings.pick({ QUORATE_KUBES_NAMESPACE: true }));
  const token = randomBytes(24).toString('base64url');
  await runConsole({
    place: options.namespace === undefined ? place : { ...place, namespaces: [options.namespace] },
    kubesNamespace: config.QUORATE_KUBES_NAMESPACE,
    forecastInCluster: (id) => (id === place.kube ? release?.forecastEdit : undefined),
    mayApply: options.allowApply === true,
    listening: (port) => announce(`http://127.0.0.1:${port}/#token=${token}`, options),
    token,
    port: options.port,
    log,
    signal,
  });
}

async function showRecordings(options: UiOptions, signal: AbortSignal): Promise<void> {
  const { readPage, withRecording } = await import('../../console/server/page.ts');
  const recording = options.from === undefined ? undefined : await readFile(options.from);
  // Reject a bad recording now, while the user can still export another.
  if (recording) decodeRecording(recording);
  const page = recording ? withRecording(await readPage(), recording) : await readPage();
  if (options.export !== undefined) {
    await writeFile(options.export, page, { mode: 0o600 });
    return console.log(`${options.export}: open it in a browser; it needs no server`);
  }
  announce(`file://${privateFile(page)}`, options);
  // A signal handler does not keep Node alive, and the file is deleted on exit.
  const alive = setInterval(() => undefined, 3_600_000);
  await once(signal, 'abort');
  clearInterval(alive);
}

function announce(address: string, { open }: UiOptions): void {
  console.log(`The console is at ${address}\nRunning until Ctrl-C.`);
  if (!open) return;
  // Every user of a machine can read the arguments of a process, so the browser gets the token from a file.
  const file = privateFile(`<meta http-equiv="refresh" content="0; url=${address}">`);
  const opener = { darwin: 'open', win32: 'explorer' }[process.platform as string] ?? 'xdg-open';
  spawn(opener, [file], { stdio: 'ignore', detached: true })
    .once('error', () => console.error('No browser could be started: open that address yourself.'))
    .unref();
}

/** An HTML file that only this user can read. It is deleted on exit. */
function privateFile(html: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-ui-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const file = join(folder, 'console.html');
  writeFileSync(file, html);
  return file;
}
