import type { Command } from 'commander';
import { engineOf, engines } from '../../../libs/engines/index.ts';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { findPlace } from '../follow/place.ts';
import type { Foreseen, Looking } from '../foresee/foresee.ts';
import { readManifests } from '../foresee/manifest.ts';
import { namespaceFrom } from '../records/arguments.ts';
import { keysFrom, onlyKey } from '../records/keys.ts';
import { planDeletion, planEdit } from '../remote/foreseer.ts';
import { forecastLines } from '../show/forecast.ts';
import { paintFor } from '../show/paint.ts';
import { openScreen } from '../show/screen.ts';

interface PlanOptions {
  file?: string;
  delete?: string;
  namespace?: string;
  json?: true;
  approve?: true;
  kube?: string;
  dir: string;
}

const help = `
It shows each step in order, what serves meanwhile, and how it ends. If a rule blocks the
edit, it says which one. Nothing is changed. It asks the members how they are: from the
installed Quorate's pod if you may exec there, and else from this machine.

Examples:
  quorate plan -f changed.yaml
  ${exampleCluster.edited} | quorate plan -f -
  quorate plan --delete ${exampleCluster.name}`;

export function addPlan(program: Command): void {
  program
    .command('plan')
    .description('show what an edit would do before it is applied')
    .option('-f, --file <file>', 'the edited resource, YAML or JSON; - reads standard input')
    .option('--delete <key>', 'the deletion of a cluster instead: <engine>/<namespace>/<name> or <name>')
    .option(
      '-n, --namespace <namespace>',
      'the namespace, if the file or the key names none (default: that of the kubeconfig)',
    )
    .option('--approve', 'print the hash of the plan, and the command that approves it')
    .option('--json', 'print JSON')
    .option('--kube <id>', 'the id of the Kubernetes cluster of that API (default: QUORATE_KUBE or local)')
    .option('--dir <dir>', 'the folder of the run to ask', '.quorate')
    .addHelpText('after', help)
    .action(plan);
}

async function plan(options: PlanOptions, command: Command): Promise<void> {
  const keys = options.delete === undefined ? [] : keysFrom(options.delete, options.namespace);
  if (options.delete !== undefined && !keys.some(({ engine }) => engineOf(engine))) {
    command.error(`error: "${options.delete}" is no key; use <engine>/<namespace>/<name>`);
  }
  if ((options.file === undefined) === (options.delete === undefined)) {
    command.error('error: name a file with -f, or a cluster with --delete');
  }
  const { kube: id, kubeconfigPath } = await findPlace(options.dir, options.kube);
  const kube = connectKube({ id, kubeconfigPath });
  const dryKube = connectKube({ id, kubeconfigPath, dryRun: true });
  const looking: Looking = { kube, dryKube, now: Date.now, signal: new AbortController().signal };
  try {
    const foreseen: Foreseen[] = [];
    const key = await onlyKey(keys, async ({ engine, namespace, name }) => {
      const type = engineOf(engine)?.resource;
      return type !== undefined && (await kube.get(resourceTypeOf(type), namespace, name)) !== undefined;
    });
    const deleted = key && engineOf(key.engine);
    if (key && deleted) foreseen.push(await planDeletion(looking, deleted, key));
    if (options.file !== undefined) {
      const namespace = namespaceFrom(options.namespace);
      const { manifests } = await readManifests(options.file, namespace, engines);
      for (const manifest of manifests) foreseen.push(await planEdit(looking, manifest));
    }
    show(foreseen, options);
  } finally {
    await Promise.all([kube.close(), dryKube.close()]);
  }
}

function show(foreseen: readonly Foreseen[], { json, approve }: PlanOptions): void {
  const screen = openScreen(process.stdout);
  if (json) {
    screen.line(JSON.stringify(foreseen, undefined, 2));
    return;
  }
  const paint = paintFor(process.stdout);
  for (const [index, each] of foreseen.entries()) {
    if (index > 0) screen.line('');
    for (const line of forecastLines(each, paint, approve)) screen.line(line);
  }
}
