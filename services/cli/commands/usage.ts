import { type Command, Option } from 'commander';
import { z } from 'zod';
import { usageSubject } from '../../../libs/bus/subjects.ts';
import { refuseNewer } from '../../../libs/compat/format.ts';
import { databases } from '../../../libs/engines/index.ts';
import { isError, messageOf } from '../../../libs/errors/catalogue.ts';
import type { Endpoints } from '../../../libs/inspect/fleet/endpoints.ts';
import { align } from '../../../libs/inspect/text/table.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { readAs } from '../../../libs/members/state/annotation.ts';
import { type Holding, readHoldings } from '../../../libs/usage/holdings.ts';
import { usageSample } from '../../../libs/usage/sample.ts';
import { parseSince } from '../records/arguments.ts';
import { withBus } from '../records/connection.ts';
import { findEndpoints } from '../remote/endpoints.ts';
import { type Account, account, hourMs, type Wanted } from '../usage/account.ts';
import { withAvailability } from '../usage/availability.ts';
import { cellsOf, gapLine } from '../usage/lines.ts';

interface UsageOptions {
  since?: Date;
  by: 'cluster' | 'namespace';
  hourly?: true;
  availability: boolean;
  csv?: true;
  json?: true;
  namespace?: string;
  kube?: string;
  dir: string;
}

const help = `
Sums the samples that the workers take (docs/operations/usage.md). Periods without samples are
estimated from the objects still in Kubernetes. Gaps and missing measurements are listed on stderr.
Availability is derived from each cluster's records, and is given between two bounds.

Examples:
  quorate usage --since 30d --by namespace
  quorate usage --since 7d --hourly --csv > usage.csv`;

export function addUsage(program: Command): void {
  program
    .command('usage')
    .description(
      "show the clusters' requests and usage (CPU, memory, storage, backups) and their availability",
    )
    .option('--since <time>', 'start time or age, e.g. 30d, 2026-01-01T00:00:00Z (default: 1d)', (text) =>
      parseSince(text, Date.now()),
    )
    .addOption(
      new Option('--by <what>', 'group rows by').choices(['cluster', 'namespace']).default('cluster'),
    )
    .option('--hourly', 'also group rows by hour')
    .option('--no-availability', "leave availability empty, and do not read the clusters' records")
    .option('--csv', 'print CSV')
    .option('--json', 'print JSON: one object per row, with the CSV columns as keys')
    .option('-n, --namespace <namespace>', 'only this namespace (default: all)')
    .option('--kube <id>', 'ID of the Kubernetes cluster (default: QUORATE_KUBE or local)')
    .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
    .addHelpText('after', help)
    .action(usage);
}

async function usage(options: UsageOptions): Promise<void> {
  const { since, by, namespace, csv, json } = options;
  const place = await findEndpoints(options.dir, options.kube);
  const namespaces = namespace === undefined ? place.namespaces : [namespace];
  const kube = connectKube({ id: place.kube, kubeconfigPath: place.kubeconfigPath, namespaces });
  const { signal } = new AbortController();
  const holdings = await readHoldings(kube, databases, signal).finally(() => kube.close());
  const toMs = Date.now();
  const found = await accountAt(place, options, holdings, {
    fromMs: since?.getTime() ?? toMs - 24 * hourMs,
    toMs,
    isHourly: options.hourly === true,
    nameOf(key) {
      const [, its] = key.split('/');
      if (namespace !== undefined && its !== namespace) return undefined;
      return by === 'namespace' ? its : key;
    },
  });
  // Kubernetes names need no CSV quoting.
  const rows = csv || json ? cellsOf(found, by, 9) : align(cellsOf(found, by, 2).map(withDashes));
  if (json) console.log(JSON.stringify(objectsOf(rows), undefined, 2));
  else for (const cells of rows) console.log(cells.join(csv ? ',' : '  ').trimEnd());
  for (const gap of found.gaps) console.error(gapLine(gap));
}

/** In so wide a table, a blank cell would hide which value is under which heading. */
const withDashes = (cells: string[]): string[] => cells.map((cell) => cell || '-');

/** The first column is a name, even if it has only digits. */
function objectsOf([names = [], ...rows]: string[][]): object[] {
  const typed = (cell: string, column: number) =>
    column > 0 && /^[\d.]+$/.test(cell) ? Number(cell) : cell || null;
  return rows.map((cells) =>
    Object.fromEntries(cells.map((cell, column) => [names[column], typed(cell, column)])),
  );
}

/** Uses no samples if NATS is unreachable. */
async function accountAt(
  place: Endpoints,
  { dir, availability }: UsageOptions,
  holdings: Holding[],
  wanted: Wanted,
): Promise<Account> {
  if (place.natsUrl === undefined) return account([], holdings, wanted);
  const { signal } = new AbortController();
  // The sample that covers the start of the period was taken before it.
  const since = new Date(Math.max(0, wanted.fromMs - 3 * hourMs));
  try {
    return await withBus(dir, signal, async (bus) => {
      async function* samples() {
        for await (const { payload } of bus.read({
          stream: 'decisions',
          filter: usageSubject(place.kube),
          since,
          signal,
        })) {
          refuseNewer('a usage sample', readAs(z.object({ format: z.number() }), payload)?.format, 1);
          const sample = readAs(usageSample, payload);
          if (sample) yield sample;
        }
      }
      const found = await account(samples(), holdings, wanted);
      if (!availability) return found;
      // The samples that were read still count.
      return withAvailability(bus, place.kube, found, wanted, signal).catch((error: unknown) => {
        console.error(`Availability is left empty: ${messageOf(error)}`);
        return found;
      });
    });
  } catch (error) {
    if (!isError(error, 'BUS_UNREACHABLE')) throw error;
    console.error(`Usage samples are unavailable: ${messageOf(error)}`);
    return account([], holdings, wanted);
  }
}
