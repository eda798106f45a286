import type { Command } from 'commander';
import { stringify } from 'yaml';
import { risksOf, securingEdit } from '../../../libs/controllers/defaults/risks.ts';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { completed } from '../../../libs/reconciler/completion.ts';
import { secure } from '../daily/operations.ts';
import { type RunOptions, runOperation } from '../daily/run.ts';
import {
  type ClusterOptions,
  clusterCommand,
  existing,
  type NamedCluster,
  withCluster,
} from '../remote/cluster.ts';

const help = `
It lists the risks that the spec accepts, and prints the edit that ends them, with its plan. It applies
the edit only if you confirm. Clients must then connect with the Secret <name>-app.
Exit code: 0 done or only shown, 1 not done, 3 blocked.

Examples:
  quorate secure ${exampleCluster.name}
  quorate secure ${exampleCluster.name} --yes`;

export function addSecure(program: Command): void {
  clusterCommand(program, 'secure')
    .description('give a cluster the protections that a new one gets')
    .option('--dry-run', 'show the edit and its plan, and change nothing (the default without a terminal)')
    .option('-y, --yes', 'apply the edit without a confirmation prompt')
    .option('--no-wait', 'return once the resource is edited')
    .addHelpText('after', help)
    .action((text: string, options: ClusterOptions & RunOptions) =>
      withCluster(text, options, (cluster) => run(cluster, options)),
    );
}

async function run(cluster: NamedCluster, options: RunOptions): Promise<void> {
  const { engine, kube, key } = cluster;
  const { signal } = new AbortController();
  const { spec } = await completed(engine, { key, kube, signal, resource: existing(cluster) });
  if (!engine.resource.spec.safeParse(spec).success)
    throw new QuorateError('COMMAND_REFUSED', `the spec is invalid. See: quorate status ${formatKey(key)}`);
  const edit = securingEdit(engine, spec);
  for (const { name, field, advice } of risksOf(engine, mergePatch(spec, edit)))
    console.log(
      `Left to you: ${name} (${field}): ${advice ?? 'the rest of the spec does not allow the edit'}`,
    );
  if (Object.keys(edit).length === 0)
    return console.log(`${formatKey(key)} needs no edit that Quorate can make.`);
  console.log(
    `The edit. Make it in your manifest too, where null removes a field:\n\n${stringify({ spec: edit })}`,
  );
  const isOnlyShown = !options.yes && !process.stdin.isTTY;
  process.exitCode = await runOperation(cluster, secure(edit), {
    ...options,
    ...(isOnlyShown && { dryRun: true }),
  });
  if (isOnlyShown) console.log(`To apply it: quorate secure ${formatKey(key)} --yes`);
}
