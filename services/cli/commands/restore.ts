import { type Command, InvalidArgumentError, Option } from 'commander';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { type BackupSpec, backupType } from '../../../libs/members/backup/backup-resource.ts';
import { restoreSpec, restoreType } from '../../../libs/members/backup/restore-resource.ts';
import { backupStateOf } from '../../../libs/members/backup/state.ts';
import { durationMs } from '../../../libs/members/spec/duration.ts';
import { assertRuns, holding } from '../daily/operations.ts';
import { parseSince } from '../records/arguments.ts';
import { restorableAmong } from '../remote/backups.ts';
import {
  type ClusterOptions,
  clusterCommand,
  existing,
  type NamedCluster,
  withCluster,
} from '../remote/cluster.ts';
import { assertDestination, assertExists, didYouMean, namesOf } from '../remote/inputs.ts';
import { requestExitCodes, requestFor, submit } from '../remote/request.ts';
import { type PartialOptions, restorePart, undoPart } from '../restore/partial.ts';
import { withPlace } from '../restore/place.ts';
import { ask } from '../show/confirm.ts';
import { printable } from '../show/screen.ts';

interface RestoreOptions extends ClusterOptions, PartialOptions {
  to?: string;
  inPlace?: true;
  database?: string;
  undo?: string;
}

const help = `
Creates a Restore resource and prints its progress. Ctrl-C stops only the output. Without --backup
and --at, it takes the cluster's latest complete backup. --in-place asks you to type the cluster
name. The backup is verified before any member stops, and the old PVCs are retained.

--database restores one database or table into the running cluster. It keeps its original name if that is
free, and otherwise is named NAME_restored_ID. A tenant runs this command in its own namespace.

${requestExitCodes}

Examples:
  quorate restore ${exampleCluster.name} --to copy
  quorate restore ${exampleCluster.name} --in-place --backup before-migration
  quorate restore shared --database shop_orders --at 10m --as shop_orders_before
  quorate restore shared --database shop_orders --table invoices --before-drop`;

function parseTime(text: string): string {
  if (restoreSpec.shape.at.safeParse(text).success) return text;
  if (/^\d+[smhd]$/.test(text)) return parseSince(text, Date.now()).toISOString();
  throw new InvalidArgumentError(
    'Use a time with its zone, e.g. 2026-12-24T10:00:00Z, or an age such as 10m.',
  );
}

function parseDuration(text: string): string {
  if (text !== '0' && durationMs(text) !== undefined) return text;
  throw new InvalidArgumentError('Use e.g. 30m, 24h or 7d.');
}

export function addRestore(program: Command): void {
  clusterCommand(program, 'restore')
    .description('restore a backup into a new cluster or in place, or only one database or table')
    .option('--to <name>', 'name of the new cluster')
    .addOption(new Option('--in-place', "replace the cluster's own data").conflicts('to'))
    .addOption(
      new Option('--database <name>', 'restore only this database, into the running cluster').conflicts([
        'to',
        'inPlace',
      ]),
    )
    .option('--table <name>', 'restore only this table or collection of the database')
    .option('--as <name>', 'name of the restored database or table')
    .addOption(
      new Option('--replace', 'set the present database or table aside, and take its name').conflicts('as'),
    )
    .option('--keep-replaced <duration>', 'how long the replaced data is kept (default: 24h)', parseDuration)
    .addOption(
      new Option(
        '--before-drop',
        'end just before the last drop or truncation of the table or database, within 24 hours',
      ).conflicts(['at', 'backup']),
    )
    .addOption(
      new Option(
        '--undo <restore>',
        'bring back what this Restore of a database has replaced, or cancel it',
      ).conflicts([...['to', 'inPlace', 'database', 'backup', 'at', 'name', 'dryRun']]),
    )
    .option('--backup <name>', 'the Backup to restore (default: the latest)')
    .option(
      '--at <time>',
      'target time for point-in-time recovery, e.g. 2026-12-24T10:00:00Z, or 10m for ten minutes ago',
      parseTime,
    )
    .option(
      '--confirm <cluster>',
      'confirm with the name of the cluster, database or table instead of at the prompt',
    )
    .option('--name <name>', "name of the Restore (default: the target's name and the time)")
    .option('--dry-run', 'print the manifest, and create nothing')
    .option('--no-wait', 'return as soon as the Restore is created')
    .addHelpText('after', help)
    .action(restore);
}

async function restore(text: string, options: RestoreOptions, command: Command): Promise<void> {
  const { to, inPlace, at, database, undo, table, as, replace, keepReplaced, beforeDrop } = options;
  if (database === undefined && (table ?? as ?? replace ?? keepReplaced ?? beforeDrop) !== undefined)
    command.error('error: --table, --as, --replace, --keep-replaced and --before-drop need --database');
  if (keepReplaced !== undefined && !replace) command.error('error: --keep-replaced needs --replace');
  if (database !== undefined)
    return withPlace(text, options, (place) => restorePart(place, database, options));
  if (undo !== undefined) return withPlace(text, options, (place) => undoPart(place, undo, options));
  if (!to && !inPlace) command.error('error: name a new cluster with --to, or use --in-place or --database');
  await withCluster(text, options, async (cluster) => {
    const { kube, key, engine } = cluster;
    if (!engine.copying) throw new QuorateError('COMMAND_REFUSED', `${engine.resource.kind} has no backups`);
    const resource = inPlace && existing(cluster);
    if (resource && options.wait && !options.dryRun) assertRuns({ resource }, 'request');
    // For PITR the controller picks the base backup. Otherwise the user confirms the very backup that is restored.
    const backup =
      at !== undefined && options.backup === undefined ? undefined : await backupOf(cluster, options.backup);
    const stored = options.dryRun ? null : backupStateOf(backup);
    if (stored) await assertDestination(kube, key.namespace, stored.to);
    if (stored?.encryption)
      await assertExists(kube, resourceTypes.secret, key.namespace, stored.encryption.secret);
    const spec = {
      ...(backup ? { backup: backup.metadata.name } : { of: { kind: engine.resource.kind, name: key.name } }),
      ...(at !== undefined && { at }),
      cluster: { name: to ?? key.name, ...(inPlace && { replace: true }) },
    };
    if (inPlace && !options.dryRun) {
      const since = at ?? `Backup ${backup?.metadata.name}, completed at ${completedAt(backup)},`;
      console.error(`All members of ${formatKey(key)} stop, and all writes since ${since} are discarded.`);
      const question = 'Type the name of the cluster to continue:';
      if ((options.confirm ?? (await ask(question, process.stdin, process.stderr))) !== key.name) {
        console.log('Nothing was changed.');
        process.exitCode = 1;
        return;
      }
    }
    const request = requestFor(restoreType, { ...key, name: spec.cluster.name }, spec, options.name);
    await submit(kube, restoreType, request, options);
    if (options.dryRun || !options.wait || process.exitCode) return;
    const restored = await kube.get(resourceTypeOf(engine.resource), key.namespace, spec.cluster.name);
    const inert = restored && holding(restored, 'Inert');
    if (inert) console.error(printable(`Warning: ${inert.message}`));
  });
}

const completedAt = (backup: KubeObject | undefined): string => {
  const { state, completedAt: time = '' } = (backup?.['status'] ?? {}) as {
    state?: string;
    completedAt?: string;
  };
  return state === 'Complete' ? time : '';
};

/** The named backup of this cluster, or its latest that can be restored. A backup of a single survivor is taken only by name. */
async function backupOf({ kube, key, engine }: NamedCluster, name: string | undefined): Promise<KubeObject> {
  const { items } = await kube.list(backupType, { namespace: key.namespace });
  const complete = items
    .filter((each) => {
      const { cluster, member } = each['spec'] as BackupSpec;
      const isWanted = name === undefined ? member === undefined : each.metadata.name === name;
      return (
        isWanted &&
        cluster.kind === engine.resource.kind &&
        cluster.name === key.name &&
        completedAt(each) !== ''
      );
    })
    .sort((a, b) => Date.parse(completedAt(b)) - Date.parse(completedAt(a)));
  const [found = complete[0]] = name === undefined ? await restorableAmong(complete, kube, key, 1) : [];
  if (found) return found;
  throw new QuorateError(
    'BACKUP_NOT_FOUND',
    `${formatKey(key)} has no complete Backup${name ? ` ${name}${didYouMean(name, namesOf(items))}` : ''}`,
  );
}
