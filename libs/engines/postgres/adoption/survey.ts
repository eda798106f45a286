import {
  compareVersions,
  type Login,
  listed,
  partsOf,
  type SourceContainer,
  type Survey,
  type Surveying,
} from '../../../sdk/internal/plan.ts';
import { versions } from '../../versions.ts';
import { sourceLimits } from '../config.ts';
import { byKind, databasesOf, hasTables, unreplicatedIn } from '../source/catalog.ts';
import { codeOf, type Database, rowOf, type Server, sourceAt } from '../source/connections.ts';
import { replicationObstacles } from '../source/migration-check.ts';
import { reservedWorkers, resultSettings, workerLimits } from '../source/settings.ts';
import { hasPassword } from './check.ts';
import { carriedHba, hbaQuery, type SourceRule } from './hba.ts';
import { extensionsOf } from './image.ts';

/** What `quorate adopt` reads of a server. */

/** The official image makes POSTGRES_USER its superuser. Bitnami's keeps `postgres`, and has two names for each variable. */
export async function loginsOf({ variable }: SourceContainer): Promise<Login[]> {
  const named = async (name: string) =>
    (await variable(`POSTGRES_${name}`)) ?? variable(`POSTGRESQL_${name}`);
  const { text: username = 'postgres' } =
    (await variable('POSTGRES_USER')) ?? (await named('USERNAME')) ?? {};
  const [admin, password] = [await named('POSTGRES_PASSWORD'), await named('PASSWORD')];
  return [...(admin ? [{ username: 'postgres', password: admin }] : []), { username, password }];
}

/** The same minor version, or a later one of the default series. */
function versionFor(running: string): string {
  const { default: usual } = versions.postgres;
  const { major } = partsOf(running);
  return major < 13 || (major === partsOf(usual).major && compareVersions(running, usual) < 0)
    ? usual
    : running;
}

/** Set by a packager or by Quorate, or without effect on clients. */
const unremarkable =
  '^(listen_addresses|port|ssl|unix_socket|.*_file$|data_directory|wal_|max_wal_|min_wal_|hot_standby|fsync|log_|lc_messages|dynamic_shared|shared_buffers|max_stack|autovacuum_worker_slots)';

interface Found {
  running: string;
  bytes: number;
  isSuperuser: boolean;
  hasTls: boolean;
  walLevel: string;
  isWalLevelFixed: boolean;
}

const serverQuery = `SELECT substring(current_setting('server_version') FROM '^[0-9.]+') AS running,
  (SELECT sum(pg_database_size(oid))::float8 FROM pg_database WHERE NOT datistemplate AND has_database_privilege(oid, 'CONNECT')) AS bytes,
  (SELECT rolsuper FROM pg_roles WHERE rolname = current_user) AS "isSuperuser", current_setting('ssl') = 'on' AS "hasTls",
  setting AS "walLevel", source = 'command line' AS "isWalLevelFixed" FROM pg_settings WHERE name = 'wal_level'`;

export async function survey(asked: Surveying): Promise<Survey | undefined> {
  const { login, container, secretOf } = asked;
  const source = sourceAt(asked);
  const found = await rowOf<Found>(source(), serverQuery).catch((error: unknown) => {
    if (!codeOf(error).startsWith('28')) throw error;
  });
  if (!found?.isSuperuser || !login.password) return undefined;
  // A tunnel ends on the loopback address, from which the official image takes any password.
  if (!(await hasPassword(source(), login.username ?? '', login.password.text))) return undefined;
  const { running, bytes, hasTls, walLevel } = found;
  const server = `PostgreSQL ${running}`;
  if (partsOf(running).major < 10)
    return {
      server,
      dataBytes: bytes,
      spec: () => ({}),
      problems: ['upgrade the source to PostgreSQL 10 or later'],
    };
  const { password: ofApp } = (await loginsOf(container)).find(({ username }) => username === 'app') ?? {};
  const app = ofApp && (await hasPassword(source(), 'app', ofApp.text)) && secretOf(ofApp);
  const whyDump = await whyNoReplication(asked, source, found);
  const databases = (await databasesOf(source())).filter(({ isReadable }) => isReadable);
  const { collate = '' } = databases.find(({ name }) => name === 'postgres') ?? {};
  const needsLocale = !/^C(\.|$)|^POSIX$/.test(collate) && (await hasTables(source()));
  const hasMd5 = (await source().ask(`SELECT FROM pg_authid WHERE rolpassword LIKE 'md5%'`)).length > 0;
  const { pgHba, allowsPlaintext, problems } = carriedHba(await source().ask<SourceRule>(hbaQuery), {
    hasTls,
    hasMd5,
  });
  const { config, others } = await settingsOf(source(), whyDump ? 0 : databases.length);
  const extensions = await extensionsOf(source);
  const restarts = !whyDump && walLevel !== 'logical';
  return {
    ...{ server, dataBytes: bytes, whyDump },
    ...(restarts && { restarts }),
    ...(problems.length > 0 && { problems }),
    spec: (size) => ({
      version: versionFor(running),
      storage: { size },
      ...(app && { password: { secret: app.name, secretKey: app.key } }),
      ...(needsLocale && { locale: { name: collate } }),
      ...(Object.keys(config).length > 0 && { config }),
      ...(pgHba.length > 0 && { pgHba }),
      ...(hasTls && { tls: allowsPlaintext ? { allowPlaintext: true } : {} }),
    }),
    changes: whyDump
      ? []
      : [
          ...(restarts ? ['wal_level becomes logical'] : []),
          'each database gets a publication and a replication slot',
        ],
    carried: [
      `each database, with its schemas, rows, sequences, owners and privileges: ${listed(
        databases.map(({ name }) => name),
        400,
      )}`,
      'every role, with its password and memberships',
      'the rules of pg_hba.conf, as spec.pgHba if they refuse any client that has a password',
      ...(extensions.length > 0
        ? [`these extensions, which the image must have: ${listed(extensions, 400)}`]
        : []),
      'the settings that change results, such as TimeZone, and those in spec.config',
    ],
    lost: [
      ...(others.length > 0
        ? [`these settings, unless you add them to spec.config: ${listed(others, 400)}`]
        : []),
    ],
  };
}

async function whyNoReplication(
  { mayRestart, wantsDump }: Surveying,
  source: Server,
  { walLevel, isWalLevelFixed }: Found,
): Promise<string | undefined> {
  if (wantsDump) return 'you asked for it';
  const obstacles = await replicationObstacles(source);
  for (const { name, isReadable } of await databasesOf(source())) {
    const left = isReadable ? await unreplicatedIn(source(name)) : [];
    const lost = byKind(left);
    obstacles.push(...lost.map((text) => `replication would leave out ${text}`));
  }
  if (obstacles.length > 0) return listed(obstacles, 600);
  if (walLevel === 'logical' || (mayRestart && !isWalLevelFixed)) return undefined;
  return `wal_level is ${walLevel}. For an online move, ${isWalLevelFixed ? 'set it to logical in the arguments of the source' : 'allow one restart with --restart-source'}`;
}

/** The limits that clients could hit, and the names of the other settings. Those that change results go with each database. */
async function settingsOf(source: Database, subscriptions: number) {
  const changed = await source.ask<{ name: string; setting: string }>(
    `SELECT name, setting FROM pg_settings WHERE source IN ('configuration file', 'command line')
      AND reset_val IS DISTINCT FROM boot_val AND name !~ '${unremarkable}' AND name <> ALL ($1) ORDER BY 1`,
    [resultSettings],
  );
  const config: Record<string, number> = {};
  for (const [name, usual] of Object.entries(workerLimits))
    if (subscriptions + reservedWorkers > usual) config[name] = subscriptions + reservedWorkers;
  for (const { name, setting } of changed)
    if (Number(setting) > (config[name] ?? sourceLimits[name] ?? Infinity)) config[name] = Number(setting);
  return { config, others: changed.map(({ name }) => name).filter((name) => !(name in sourceLimits)) };
}
