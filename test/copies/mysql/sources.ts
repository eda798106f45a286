import type { TestContext } from 'node:test';
import { type Connection, createConnection } from 'mysql2/promise';
import { legacyDownloads } from '../../../libs/engines/mysql/testing/images.ts';
import { download, foldersOf } from '../../../services/cli/toolchain/downloads.ts';
import { loopbackHosts, scriptedMember } from '../../support/start-script.ts';
import { until } from '../../support/wait.ts';
import { pathWith } from './programs.ts';

/** Single servers with MySQL's own defaults, as an image starts them. */

export interface Source {
  host: string;
  /** Restarts it. */
  start(options?: string): Promise<void>;
  /** As root, unless another login is given. */
  connect(login?: { user: string; password: string; localAddress?: string }): Promise<Connection>;
  /** Runs the statements in a new session. Resolves with the last result as text. */
  sql(...statements: string[]): Promise<string>;
}

const script = `set -eu
server="mysqld --defaults-file=/dev/null --datadir=/data/db --socket=/data/socket --bind-address=0.0.0.0 --loose-mysqlx=OFF --skip-name-resolve"
if [ ! -e /data/db ]; then
  echo "CREATE USER root@'%' IDENTIFIED BY '$PASSWORD';" >/data/init.sql
  echo "GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;" >>/data/init.sql
  $server --initialize-insecure --init-file=/data/init.sql
  # As the image of 5.7 does.
  ! command -v mysql_ssl_rsa_setup || HOME=/data mysql_ssl_rsa_setup --datadir=/data/db
fi
exec $server $OPTIONS`;

async function legacyPath(version: string): Promise<string> {
  await download('mysql', legacyDownloads, version);
  return `${foldersOf('mysql', legacyDownloads, version)['/usr/local/bin']}:${process.env['PATH']}`;
}

export async function sourceFor(
  t: TestContext,
  version: string,
  password: string,
  options = '',
): Promise<Source> {
  const { host, start, output } = scriptedMember(t, loopbackHosts(1).join());
  const PATH = await (version in legacyDownloads.lists ? legacyPath(version) : pathWith(version));
  const connect: Source['connect'] = async (login = { user: 'root', password }) =>
    (await createConnection({ host, rowsAsArray: true, allowPublicKeyRetrieval: true, ...login })).on(
      'error',
      () => undefined,
    );
  async function sql(...statements: string[]): Promise<string> {
    const session = await connect();
    try {
      let rows: unknown;
      for (const statement of statements) [rows] = await session.query(statement);
      return Array.isArray(rows) ? rows.join('\n') : '';
    } finally {
      session.destroy();
    }
  }
  const source: Source = {
    ...{ host, connect, sql },
    async start(given = options) {
      await start(script, [], { PATH, PASSWORD: password, OPTIONS: given });
      await until('the source answers', () => sql('SELECT 1').catch(() => ''), 180_000).catch(() =>
        Promise.reject(new Error(output())),
      );
    },
  };
  await source.start();
  return source;
}
