import { createInterface } from 'node:readline/promises';
import { type Command, Option } from 'commander';
import { engineOf } from '../../../libs/engines/index.ts';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { plannerOf } from '../../../libs/engines/planners.ts';
import { readRecording } from '../../../libs/inspect/records/file.ts';
import { eachDecision, readRecords } from '../../../libs/inspect/records/live.ts';
import { paintFor } from '../../../libs/inspect/text/paint.ts';
import { type ClusterKey, formatKey } from '../../../libs/kube/key.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import { kubeFrom, parseSince } from '../records/arguments.ts';
import { withBus } from '../records/connection.ts';
import { exportRecords } from '../records/export.ts';
import { recordedKey } from '../records/keys.ts';
import { resultsJson, surveyJson } from '../replay/json.ts';
import { detailLines, reportLines } from '../replay/lines.ts';
import { findAt, type Result, replayAll } from '../replay/results.ts';
import { survey, surveyLines } from '../replay/survey.ts';
import { printLines } from '../show/screen.ts';
import { addRedelivery, type RedeliverOptions, redeliverRecords } from './redeliver.ts';

export interface ReplayOptions extends RedeliverOptions {
  namespace?: string;
  since?: Date;
  at?: string;
  step?: true;
  json?: true;
  export?: string;
  from?: string;
  kube?: string;
  dir: string;
}

const help = `
Plans each recorded reconcile again with this version of Quorate, and compares the result with the
record. Nothing is changed. The exception is --redeliver: it triggers the running workers, which
reconcile against the current state.

Records come from NATS_URL, the "quorate up" in this folder, or the installed Quorate.
With --from they come from a file, and no connection is needed.

Exit code: 0 all equal, 1 something differs, 2 it could not be replayed.

Examples:
  quorate replay --all --since 7d
  quorate replay ${exampleCluster.key} --since 2h
  quorate replay ${exampleCluster.name} --at 2026-01-31T12:00:00Z
  quorate replay ${exampleCluster.name} --export incident.quorate
  quorate replay --from incident.quorate --step
  quorate replay ${exampleCluster.name} --redeliver --speed 10`;

const exitCodes = { equal: 0, different: 1, refused: 2 };

/** An outside engine has no separate planner. Only its `plan` is called. */
const planners = (name: string) => plannerOf(name) ?? engineOf(name);

export function addReplay(program: Command): Command {
  const command = program
    .command('replay')
    .description('replay recorded reconciles, and show any decisions that would differ')
    .argument('[key]', 'the cluster: <engine>/<namespace>/<name>, <engine>/<name> or <name>')
    .option('-n, --namespace <namespace>', 'namespace, if the key has none (default: from the kubeconfig)')
    .option('--since <time>', 'start time or age, e.g. 30m, 1h, 2d, 2026-01-31T12:00:00Z', (text) =>
      parseSince(text, Date.now()),
    )
    .option(
      '--at <decision or time>',
      'show one reconcile in full, by its ID or as the last one at a given time',
    )
    .addOption(new Option('--step', 'step through the reconciles').conflicts('at'))
    .addOption(
      new Option('--export <file>', 'write the records to a file instead; - is standard output').conflicts([
        'from',
        'at',
        'step',
      ]),
    )
    .addOption(new Option('--json', 'print JSON').conflicts(['step', 'export', 'redeliver']))
    .option('--from <file>', 'replay an exported recording')
    .option('--kube <id>', 'ID of the Kubernetes cluster in the records (default: QUORATE_KUBE or local)')
    .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
    .addHelpText('after', help)
    .action(replay);
  return addRedelivery(command);
}

async function replay(text: string | undefined, options: ReplayOptions, command: Command): Promise<void> {
  process.exitCode = exitCodes.refused;
  const key = text === undefined ? undefined : await recordedKey(text, options);
  if (text !== undefined && key === undefined)
    command.error(`error: "${text}" is not a cluster key; use <engine>/<namespace>/<name>`);
  if (options.redeliver) {
    if ((key === undefined) !== (options.all === true))
      return command.error('error: --redeliver needs a cluster or --all');
    await redeliverRecords(key, options);
    process.exitCode = exitCodes.equal;
    return;
  }
  if (options.all) {
    if (key !== undefined || options.at || options.step || options.export || options.from)
      return command.error(
        'error: --all cannot be combined with a cluster, --at, --step, --export or --from',
      );
    return replayEvery(options);
  }
  if (key === undefined && options.from === undefined)
    return command.error(`error: name a cluster, e.g. ${exampleCluster.key}`);
  const entries = await (options.from === undefined
    ? fromBus(key, options)
    : fromFile(options.from, key, options));
  if (entries === undefined) return;
  const decisions = entries.flatMap((entry) => ('decision' in entry ? [entry.decision] : []));
  if (decisions.length === 0) return;
  const results = replayAll(decisions, planners);
  const print = (lines: string[]) => printLines(lines.join('\n'));
  const paint = paintFor(process.stdout);
  let seen = results;
  if (options.at !== undefined) {
    const found = findAt(results, options.at);
    if (found === undefined) return command.error(`error: "${options.at}" does not identify one reconcile`);
    print(options.json ? [resultsJson([found])] : detailLines(found, paint, true));
    seen = [found];
  } else if (options.step) seen = await walk(results);
  else print(options.json ? [resultsJson(results)] : reportLines(results, paint));
  const isDifferent = seen.some(({ replayed }) => replayed.outcome === 'different');
  process.exitCode = isDifferent ? exitCodes.different : exitCodes.equal;
}

async function replayEvery({ since, json, kube, dir }: ReplayOptions): Promise<void> {
  const { signal } = new AbortController();
  await withBus(dir, signal, async (bus) => {
    const kept = await bus.keptSince('decisions');
    const wanted = { kube: kubeFrom(kube), since: since ? { decisions: since } : {}, signal };
    const found = await survey(eachDecision(bus, wanted), planners);
    printLines(json ? surveyJson(found) : surveyLines(found, paintFor(process.stdout)).join('\n'));
    if (!json && kept && (!since || kept > since))
      printLines(`The retained history starts at ${kept.toISOString()}.`);
    const { equal, different, unreadable } = found.counts;
    if (different > 0) process.exitCode = exitCodes.different;
    else if (equal > 0 && unreadable === 0) process.exitCode = exitCodes.equal;
  });
}

/** Steps through the reconciles, and returns those that were shown. */
async function walk(results: Result[]): Promise<Result[]> {
  const paint = paintFor(process.stdout);
  const input = createInterface({ input: process.stdin, output: process.stdout });
  const answers = input[Symbol.asyncIterator]();
  const seen: Result[] = [];
  try {
    for (const [index, result] of results.entries()) {
      seen.push(result);
      printLines(detailLines(result, paint, false).join('\n'));
      for (let isNext = index === results.length - 1; !isNext; ) {
        input.setPrompt(
          paint(
            'dim',
            `${index + 1} of ${results.length}: Enter for the next, f for its facts, q to quit > `,
          ),
        );
        input.prompt();
        const { value, done } = await answers.next();
        if (done || value.trim() === 'q') return seen;
        if (value.trim() === 'f') printLines(detailLines(result, paint, true).join('\n'));
        else isNext = true;
      }
    }
    return seen;
  } finally {
    input.close();
  }
}

/** Prints the reason and returns `undefined` if the file has nothing to replay. */
async function fromFile(path: string, key: ClusterKey | undefined, { since }: ReplayOptions) {
  const { header, entries } = await readRecording(path);
  const wanted = entries.filter((entry) => {
    if (!('decision' in entry)) return false;
    const { key: of, time } = entry.decision;
    return (
      (key === undefined || of === formatKey(key)) &&
      (since === undefined || Date.parse(time) >= since.getTime())
    );
  });
  if (wanted.some((entry) => 'decision' in entry)) return wanted;
  console.error(
    `${path} has no reconciles${key ? ` of ${formatKey(key)}` : ''}; it covers ${header.keys.join(', ')} from ${header.since ?? header.keptSince ?? 'the beginning'} until ${header.until}.`,
  );
  return undefined;
}

/** As `fromFile`. Also `undefined` after an export. */
async function fromBus(
  key: ClusterKey | undefined,
  options: ReplayOptions,
): Promise<RecordingEntry[] | undefined> {
  if (key === undefined) return undefined;
  const kube = kubeFrom(options.kube);
  const { since } = options;
  const signal = AbortSignal.timeout(readTimeoutMs);
  return withBus(options.dir, signal, async (bus) => {
    const until = new Date();
    const kept = await bus.keptSince('decisions');
    const about = { kube, key, since, kept, until };
    const entries = await readRecords(bus, {
      kube,
      key,
      since: since === undefined ? {} : { decisions: since },
      signal,
    });
    if (!entries.some((entry) => 'decision' in entry)) {
      const asked = since === undefined ? '' : ` since ${since.toISOString()}`;
      const begin =
        kept === undefined
          ? 'No decision records are retained.'
          : `The retained history starts at ${kept.toISOString()}.`;
      console.error(`No reconcile of ${formatKey(key)} is recorded${asked}. ${begin}`);
      return undefined;
    }
    if (options.export === undefined) return entries;
    await exportRecords(options.export, about, entries);
    process.exitCode = exitCodes.equal;
    return undefined;
  });
}

/** A month of a busy cluster is read in seconds. */
const readTimeoutMs = 10 * 60_000;
