import { type Command, Option } from 'commander';
import type { Bus } from '../../../libs/bus/bus.ts';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { idOf, keyOf } from '../../../libs/inspect/records/entry.ts';
import { readRecording } from '../../../libs/inspect/records/file.ts';
import { followRecords, readRecords } from '../../../libs/inspect/records/live.ts';
import { inOrder } from '../../../libs/inspect/timeline/timeline.ts';
import { type ClusterKey, formatKey } from '../../../libs/kube/key.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import { kubeFrom, parseSince } from '../records/arguments.ts';
import { withBus } from '../records/connection.ts';
import { exportRecords } from '../records/export.ts';
import { recordedKey } from '../records/keys.ts';
import { timelineTo } from '../show/timeline.ts';

interface EventsOptions {
  namespace?: string;
  since?: Date;
  follow?: true;
  json?: true;
  verbose?: true;
  export?: string;
  from?: string;
  kube?: string;
  dir: string;
}

const help = `
Prints one line per fact. -v adds every change, and what each reconcile observed.

With --json, each line is an object with "time" and "type": "change" (of a Kubernetes object)
or "pass" (one reconcile). docs/operations/debugging.md describes the fields.

Records come from NATS_URL, the "quorate up" in this folder, or the installed Quorate.
With --from they come from a file, and no connection is needed.

Examples:
  quorate events ${exampleCluster.key} --since 1h
  quorate events ${exampleCluster.name} --follow
  quorate events ${exampleCluster.name} --since 2h --export incident.quorate
  quorate events --from incident.quorate`;

/** The first reconcile is shown as a diff, so the one before it is read too. */
const before = (since: Date) => new Date(since.getTime() - 60_000);

/** How long entries are buffered for reordering. A reconcile is recorded only when it ends. */
const settleMs = 1_000;
const tickMs = 200;

export function addEvents(program: Command): void {
  program
    .command('events')
    .description("show a cluster's timeline: changes, observations, decisions and actions")
    .argument('[key]', 'the cluster: <engine>/<namespace>/<name>, <engine>/<name> or <name>')
    .option('-n, --namespace <namespace>', 'namespace, if the key has none (default: from the kubeconfig)')
    .option('--since <time>', 'start time or age, e.g. 30m, 1h, 2d, 2026-01-31T12:00:00Z', (text) =>
      parseSince(text, Date.now()),
    )
    .addOption(new Option('-f, --follow', 'stream new entries').conflicts(['from', 'export']))
    .option('-v, --verbose', 'show every change, and the trigger and facts of every reconcile')
    .option('--json', 'print one line of JSON per entry')
    .addOption(
      new Option('--export <file>', 'write the records to a file instead; - is standard output').conflicts([
        'json',
        'from',
      ]),
    )
    .option('--from <file>', 'read from an exported recording')
    .option('--kube <id>', 'ID of the Kubernetes cluster in the records (default: QUORATE_KUBE or local)')
    .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
    .addHelpText('after', help)
    .action(events);
}

async function events(text: string | undefined, options: EventsOptions, command: Command): Promise<void> {
  const key = text === undefined ? undefined : await recordedKey(text, options);
  if (text !== undefined && key === undefined)
    command.error(`error: "${text}" is not a cluster key; use <engine>/<namespace>/<name>`);
  if (options.from !== undefined) return fromFile(options.from, key, options, command);
  if (key === undefined) return command.error(`error: name a cluster, e.g. ${exampleCluster.key}`);
  await fromBus(key, options);
}

const formOf = ({ json, verbose }: EventsOptions) => (json ? 'json' : verbose ? 'details' : 'facts');

async function fromFile(
  path: string,
  wanted: ClusterKey | undefined,
  options: EventsOptions,
  command: Command,
): Promise<void> {
  const { header, entries } = await readRecording(path);
  const [first, ...others] = header.keys;
  const key = wanted === undefined && others.length === 0 ? first : wanted && formatKey(wanted);
  if (key === undefined || !header.keys.includes(key))
    return command.error(`error: name one of the clusters of ${path}: ${header.keys.join(', ')}`);
  const since = options.since ?? (header.since === null ? undefined : new Date(header.since));
  const kept = header.keptSince === null ? undefined : new Date(header.keptSince);
  const scenario = timelineTo(process.stdout, { key, form: formOf(options), since, kept });
  scenario.tell(entries.filter((entry) => keyOf(entry) === key));
  scenario.end();
}

async function fromBus(key: ClusterKey, options: EventsOptions): Promise<void> {
  const kube = kubeFrom(options.kube);
  const { since } = options;
  const stop = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM'] as const) process.on(name, () => stop.abort());
  const { signal } = stop;
  // Older events are the baseline for each object's first change.
  const wanted = { kube, key, since: since === undefined ? {} : { decisions: before(since) }, signal };
  await withBus(options.dir, signal, async (bus) => {
    const begunAt = new Date();
    const kept = await bus.keptSince('events');
    const records = await readRecords(bus, wanted);
    if (options.export !== undefined)
      return exportRecords(options.export, { kube, key, since, kept, until: begunAt }, records);
    const scenario = timelineTo(process.stdout, { key: formatKey(key), form: formOf(options), since, kept });
    scenario.tell(records);
    // Entries that were stored during the initial read arrive twice.
    const known = new Set(records.map(idOf));
    const tellNew = (entries: RecordingEntry[]) =>
      scenario.tell(entries.filter((entry) => !known.has(idOf(entry))));
    if (options.follow) await follow(bus, { ...wanted, from: begunAt }, tellNew);
    scenario.end();
  });
}

/** Prints new entries a second late, so that they can be ordered. */
async function follow(
  bus: Bus,
  wanted: Parameters<typeof followRecords>[1] & { from: Date },
  tell: (entries: RecordingEntry[]) => void,
): Promise<void> {
  let waiting: { entry: RecordingEntry; atMs: number }[] = [];
  const tellSettled = (untilMs: number) => {
    const ordered = inOrder(waiting.map(({ entry }) => entry));
    const settled = new Set(waiting.filter(({ atMs }) => atMs < untilMs).map(({ entry }) => entry));
    // Includes newer arrivals that sort before a settled entry.
    const reported = ordered.slice(0, ordered.findLastIndex((entry) => settled.has(entry)) + 1);
    waiting = waiting.filter(({ entry }) => !reported.includes(entry));
    if (reported.length > 0) tell(reported);
  };
  const timer = setInterval(() => tellSettled(performance.now() - settleMs), tickMs);
  try {
    await followRecords(bus, wanted, wanted.from, (entry) =>
      waiting.push({ entry, atMs: performance.now() }),
    );
  } finally {
    clearInterval(timer);
    tellSettled(Number.POSITIVE_INFINITY);
  }
}
