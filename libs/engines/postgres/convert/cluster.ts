import type { Fields, Input, Json } from '../../../sdk/internal/plan.ts';
import { versions } from '../../versions.ts';

/** The version, source, schedules, pooler and volumes of a cluster that comes from another operator. Pure. */

/** Older versions have neither physical backups nor PITR. */
const oldestKept = 15;

/** `running`: such as `16` or `16.4`. */
export function versionFor({ version: chosen, note }: Input, running: string | undefined): string {
  const [major = '', minor] = /^\d+(\.\d+)?/.exec(running ?? '')?.[0].split('.') ?? [];
  const { default: usual, series } = versions.postgres;
  const tested = series.find(({ name }) => name === major)?.tested?.at(-1);
  const isNewer = Number(major) > Number.parseInt(usual, 10);
  const kept = minor === undefined ? (tested ?? (isNewer ? `${major}.0` : usual)) : `${major}.${minor}`;
  const version = chosen ?? (Number(major) >= oldestKept ? kept : usual);
  if (major === '')
    note(`The old version is not known, so this is PostgreSQL ${version}. Choose another with --to-version.`);
  else if (!version.startsWith(`${major}.`))
    note(
      `PostgreSQL ${major} becomes ${version}. Test your applications with it, or choose another with --to-version.`,
    );
  return version;
}

/** `services`: the old names by their role in Quorate. */
export function noteMove(input: Input, services: Record<string, string | undefined>): void {
  const { newName, isLive, note } = input;
  const moves = Object.entries(services).flatMap(([role, old]) =>
    old ? `${old} becomes ${newName}-${role}` : [],
  );
  note(`Give the clients the new Service: ${moves.join(', ')}.`);
  note(`The cluster has a new CA. Clients that verify the server need ca.crt of the Secret ${newName}-app.`);
  note(
    isLive
      ? 'Users keep their passwords, from the Secrets of the old cluster. Those may be deleted with it: remove their ownerReferences first.'
      : 'Users without a Secret get new passwords. To keep the old ones, and to move the data, convert the running cluster with --live.',
  );
}

/** `login`: the fields of `spec.source` with a superuser's password. */
export function sourceOf(input: Input, service: string, login: Json, walLevel: unknown): Json | undefined {
  if (!input.isLive) return undefined;
  if (walLevel !== 'logical')
    input.note('Before you apply this, set wal_level to logical in the old cluster. That restarts it.');
  input.note(
    `The cluster copies the old one and follows it, read-only, until "quorate promote ${input.newName}".`,
  );
  return { host: `${service}.${input.namespace}.svc`, ...login, tls: true, tlsMode: 'require' };
}

/** `crons`: in Quorate's format, each with the name that it gets if there are several. */
export function schedulesOf(
  { note }: Input,
  crons: { name: string; schedule: string; type?: string | undefined }[],
  keep: unknown,
): Json {
  const [first, ...more] = crons;
  if (!first) note('There was no schedule, and PITR needs base backups. So there is one each night.');
  note("Quorate cannot read the old operator's backups. Keep those until the new ones cover your retention.");
  return {
    schedule: first?.schedule ?? '0 3 * * *',
    type: first?.type,
    keep,
    schedules: more.map((each) => ({ ...each, keep })),
  };
}

/** `settings`: those of pgbouncer.ini. */
export function poolerOf(mode: string, settings: Json): Json {
  const { default_pool_size: poolSize, max_client_conn: maxClients, ...config } = settings;
  const numberOf = (value: unknown) => (value === undefined ? undefined : Number(value));
  return { mode, poolSize: numberOf(poolSize), maxClients: numberOf(maxClients), config };
}

export const claimOf = (claim: Fields): Json => ({
  size: claim.text('resources.requests.storage'),
  class: claim.text('storageClassName'),
});
