import { createInterface } from 'node:readline/promises';
import { type Command, Option } from 'commander';
import { engineOf } from '../../../libs/engines/index.ts';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { plannerOf } from '../../../libs/engines/planners.ts';
import { locate } from '../../../libs/inspect/debugger/moment.ts';
import { notableLines } from '../../../libs/inspect/debugger/notable.ts';
import { screenLines, whatIfLines } from '../../../libs/inspect/debugger/screen.ts';
import { SetError } from '../../../libs/inspect/debugger/set.ts';
import { type View, viewOf } from '../../../libs/inspect/debugger/view.ts';
import { readRecording } from '../../../libs/inspect/records/file.ts';
import { eachDecision, readRecords } from '../../../libs/inspect/records/live.ts';
import { paintFor } from '../../../libs/inspect/text/paint.ts';
import { type ClusterKey, formatKey } from '../../../libs/kube/key.ts';
import type { Planner } from '../../../libs/reconciler/decide.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import { kubeFrom, parseSince } from '../records/arguments.ts';
import { withBus } from '../records/connection.ts';
import { exportRecords } from '../records/export.ts';
import { recordedKey } from '../records/keys.ts';
import { resultsJson, surveyJson, viewJson } from '../replay/json.ts';
import { detailLines, reportLines } from '../replay/lines.ts';
import { type Result, replayAll } from '../replay/results.ts';
import { survey, surveyLines } from '../replay/survey.ts';
import { writeTest } from '../replay/write-test.ts';
import { printable, printLines } from '../show/screen.ts';
import { addRedelivery, type RedeliverOptions, redeliverRecords } from './redeliver.ts';

export interface ReplayOptions extends RedeliverOptions {
  namespace?: string;
  since?: Date;
  at?: string;
  step?: true;
  set?: string[];
  toTest?: string;
  verbose?: true;
  json?: true;
  export?: string;
  from?: string;
  kube?: string;
  dir: string;
  context?: string;
  kubeconfig?: string;
  quorateNamespace?: string;
}

const help = `
Plans each recorded reconcile again with this version of Quorate, and compares the result with the
record. Nothing is changed. The exception is --redeliver: it triggers the running workers, which
reconcile against the current state.

--at shows one reconcile: the facts that changed, the situations that were tried, and the decision.
A time is in UTC. Without a date, it is the latest such time in the records.

Records come from NATS_URL, the "quorate up" in this folder, or the installed Quorate.
With --from they come from a file, and no connection is needed.

Exit code: 0 all equal, 1 something differs, 2 it could not be replayed.

Examples:
  quorate replay --all --since 7d
  quorate replay ${exampleCluster.key} --since 2h
  quorate replay ${exampleCluster.name} --at 03:12
  quorate replay ${exampleCluster.name} --at 2026-01-31T12:00:00Z --set spec.paused=true
  quorate replay ${exampleCluster.name} --export incident.quorate
  quorate replay --from incident.quorate --step
  quorate replay --from incident.quorate --at 03:12:07 --to-test libs/incident.test.ts
  quorate replay ${exampleCluster.name} --redeliver --speed 10`;

const exitCodes = { equal: 0, different: 1, refused: 2 };

/** An outside engine has no separate planner. Only its `plan` is called. */
const planners = (name: string): Planner | undefined => plannerOf(name) ?? engineOf(name);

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
      'show one reconcile, by its ID or as the last one at a time such as 03:12',
    )
    .option(
      '--set <path=value>',
      'with --at: change a fact or a field of the spec, and show what would be decided (repeatable)',
      (text: string, earlier: string[] = []) => [...earlier, text],
    )
    .addOption(
      new Option(
        '--to-test <file>',
        'with --at: write the reconcile as a unit test, in a checkout of Quorate',
      ).conflicts('json'),
    )
    .option('-v, --verbose', 'with --at or --step: show the whole spec and all facts')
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
  if (options.at === undefined && (options.set || options.toTest !== undefined))
    return command.error('error: --set and --to-test need --at, to choose the reconcile');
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
  const read = await (options.from === undefined
    ? fromBus(key, options)
    : fromFile(options.from, key, options));
  if (read === undefined) return;
  const decisions = read.entries.flatMap((entry) => ('decision' in entry ? [entry.decision] : []));
  if (decisions.length === 0) return;
  let seen: Result[];
  if (options.at !== undefined) {
    const found = locate(decisions, options.at, read.endMs);
    if ('problem' in found) return command.error(`error: ${printable(found.problem)}`);
    seen = await debug(decisions, found.decision, options, command);
  } else if (options.step) seen = await walk(replayAll(decisions, planners), options.verbose === true);
  else {
    seen = replayAll(decisions, planners);
    const paint = paintFor(process.stdout);
    const lines = options.json
      ? [resultsJson(seen)]
      : [...reportLines(seen, paint), ...notableLines(decisions, commandLine(key, options, command), paint)];
    printLines(lines.join('\n'));
  }
  const isDifferent = seen.some(({ replayed }) => replayed.outcome === 'different');
  process.exitCode = isDifferent ? exitCodes.different : exitCodes.equal;
}

/** The command that reads the same records again. */
function commandLine(key: ClusterKey | undefined, options: ReplayOptions, command: Command): string {
  const { from, kube, dir, context, kubeconfig, quorateNamespace } = options;
  const flags = {
    from,
    kube,
    context,
    kubeconfig,
    'quorate-namespace': quorateNamespace,
    ...(dir !== '.quorate' && { dir }),
  };
  const quoted = (word: string): string =>
    /^[\w./:@=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
  return [
    `${command.parent?.name()} replay`,
    ...(key ? [formatKey(key)] : []),
    ...Object.entries(flags).flatMap(([flag, value]) =>
      value === undefined ? [] : `--${flag} ${quoted(value)}`,
    ),
  ].join(' ');
}

/** `replayAll` has already refused the record of an unknown engine. */
const viewAt = (decisions: Decision[], decision: Decision, sets?: string[]): View =>
  viewOf(planners(decision.engine.name) as Planner, decisions, decision, sets);

/** Shows one reconcile, or writes it as a test. Returns the result that sets the exit code. */
async function debug(
  decisions: Decision[],
  decision: Decision,
  options: ReplayOptions,
  command: Command,
): Promise<Result[]> {
  const [result] = replayAll([decision], planners) as [Result];
  let view: View;
  try {
    view = viewAt(decisions, decision, options.set);
  } catch (error) {
    if (error instanceof SetError) return command.error(`error: ${printable(error.message)}`);
    throw error;
  }
  const { toTest, json, verbose } = options;
  if (toTest !== undefined) {
    const problem = await writeTest(toTest, view);
    if (problem) return command.error(`error: --to-test: ${printable(problem)}`);
    const { plan } = view.whatIf ?? view.replanned;
    printLines(
      `Wrote ${toTest}. It expects ${plan?.reason}, as this version decides. Run it with: npx node --test ${toTest}`,
    );
    return [result];
  }
  const paint = paintFor(process.stdout);
  const inFull = (): string[] => [
    ...detailLines(result, paint, true),
    ...(view.whatIf ? whatIfLines(view, view.whatIf, paint) : []),
  ];
  if (json) printLines(viewJson(result, view));
  else printLines((verbose ? inFull() : screenLines(view, result.replayed, paint)).join('\n'));
  return [result];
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
async function walk(results: Result[], isVerbose: boolean): Promise<Result[]> {
  const paint = paintFor(process.stdout);
  const input = createInterface({ input: process.stdin, output: process.stdout });
  const answers = input[Symbol.asyncIterator]();
  const decisions = results.map(({ decision }) => decision);
  const seen: Result[] = [];
  try {
    for (const [index, result] of results.entries()) {
      seen.push(result);
      const lines = isVerbose
        ? detailLines(result, paint, true)
        : screenLines(viewAt(decisions, result.decision), result.replayed, paint);
      printLines([...(index > 0 ? [''] : []), ...lines, ''].join('\n'));
      for (let isNext = index === results.length - 1; !isNext;) {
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

interface Read {
  entries: RecordingEntry[];
  /** Until when the records were read or exported. */
  endMs: number;
}

/** Prints the reason and returns `undefined` if the file has nothing to replay. */
async function fromFile(
  path: string,
  key: ClusterKey | undefined,
  { since }: ReplayOptions,
): Promise<Read | undefined> {
  const { header, entries } = await readRecording(path);
  const wanted = entries.filter((entry) => {
    if (!('decision' in entry)) return false;
    const { key: of, time } = entry.decision;
    return (
      (key === undefined || of === formatKey(key)) &&
      (since === undefined || Date.parse(time) >= since.getTime())
    );
  });
  if (wanted.some((entry) => 'decision' in entry))
    return { entries: wanted, endMs: Date.parse(header.until) };
  console.error(
    `${path} has no reconciles${key ? ` of ${formatKey(key)}` : ''}; it covers ${header.keys.join(', ')} from ${header.since ?? header.keptSince ?? 'the beginning'} until ${header.until}.`,
  );
  return undefined;
}

/** As `fromFile`. Also `undefined` after an export. */
async function fromBus(key: ClusterKey | undefined, options: ReplayOptions): Promise<Read | undefined> {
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
    if (options.export === undefined) return { entries, endMs: until.getTime() };
    await exportRecords(options.export, about, entries);
    process.exitCode = exitCodes.equal;
    return undefined;
  });
}

/** A month of a busy cluster is read in seconds. */
const readTimeoutMs = 10 * 60_000;
