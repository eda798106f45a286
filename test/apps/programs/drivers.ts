import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { variableOf } from '../../kubernetes/nodes.ts';
import type { App } from '../app.ts';
import type { Mounted, Workplace } from '../workplace.ts';

const file = (name: string): string => join(import.meta.dirname, name);

const modules = 'github.com/jackc/pgx/v5@v5.14.1 github.com/go-sql-driver/mysql@v1.11.0';
const buildGo = `mkdir go && cd go && printf %s "$0" >main.go && go mod init drivers && go get ${modules} && CGO_ENABLED=0 go build -mod=mod`;

/** drizzle-kit takes nothing but a URL. */
async function pullSchema(place: Workplace, { entry, file: path }: Mounted): Promise<void> {
  const [dialect, key] = entry('type') === 'mysql' ? ['mysql', 'mysql2-uri'] : ['postgresql', 'uri'];
  const program = join(place.packages, 'node_modules/drizzle-kit/bin.cjs');
  await place.run(
    [process.execPath, program, 'pull', `--dialect=${dialect}`, `--url=${entry(key)}`, `--out=${dialect}`],
    {
      NODE_EXTRA_CA_CERTS: dialect === 'mysql' ? undefined : path('ca.crt'),
    },
  );
  assert.match(readFileSync(join(place.folder, dialect, 'schema.ts'), 'utf8'), /records/);
}

/** As "Verify the server" in docs/operations/connect.md says. Each driver prints the records in one line. */
export const app: App = {
  packages: {
    npm: [
      'knex@3.3.0',
      'sequelize@6.37.8',
      'pg@8.23.1',
      'mysql2@3.27.0',
      'drizzle-kit@0.31.11',
      'drizzle-orm@0.45.4',
    ],
    debian: ['ruby-pg', 'php-cli', 'php-pgsql', 'php-mysql'],
    pip: ['SQLAlchemy==2.1.11', 'psycopg[binary]==3.3.11', 'PyMySQL==1.2.4'],
    build: ['sh', '-c', buildGo, readFileSync(file('drivers.go'), 'utf8')],
  },
  async start(place) {
    const bindings = [
      await place.mount('postgres-my-web-binding'),
      await place.mount('mysql-my-web-binding'),
    ];
    for (const binding of bindings) await pullSchema(place, binding);
    const etcd = await place.mount('etcd-app');
    const program = join(await variableOf('KUBE_CACHE'), 'programs/bin/etcdctl');
    const etcdctl = (...args: string[]) =>
      place.run([program, ...args], {
        ...{ ETCDCTL_ENDPOINTS: etcd.entry('endpoints'), ETCDCTL_USER: etcd.entry('user') },
        ETCDCTL_CACERT: etcd.file('ca.crt'),
      });
    return async (record) => {
      await etcdctl('put', record, '');
      const lines = [(await etcdctl('get', '', '--prefix', '--keys-only')).replaceAll('\n', ' ')];
      for (const { folder: BINDING, file: path, entry } of bindings) {
        const trust = {
          PGSSLMODE: 'verify-full',
          PGSSLROOTCERT: path('ca.crt'),
          SSL_CERT_FILE: path('ca.crt'),
        };
        const outputs = [
          await place.run([process.execPath, file('drivers.cjs'), record], {
            BINDING,
            NODE_PATH: join(place.packages, 'node_modules'),
          }),
          await place.run([place.python, '-P', file('drivers.py')], { BINDING }),
          await place.run([join(place.packages, 'go/drivers')], { BINDING, ...trust }),
          await place.run(['php', file('drivers.php')], { BINDING, ...trust, SSL_CERT_FILE: undefined }),
          ...(entry('type') === 'mysql'
            ? []
            : [await place.run(['ruby', file('drivers.rb')], { BINDING, ...trust })]),
        ];
        lines.push(...outputs.flatMap((output) => output.trim().split('\n')));
      }
      return lines
        .map((line) => line.split(' '))
        .reduce((all, some) => all.filter((each) => some.includes(each)));
    };
  },
};
