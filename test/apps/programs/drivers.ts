import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { variableOf } from '../../kubernetes/nodes.ts';
import type { App } from '../app.ts';

const file = (name: string): string => join(import.meta.dirname, name);

const modules = 'github.com/jackc/pgx/v5@v5.7.6 github.com/go-sql-driver/mysql@v1.9.3';
const buildGo = `mkdir go && cd go && printf %s "$0" >main.go && go mod init drivers && go get ${modules} && CGO_ENABLED=0 go build -mod=mod`;

/** As "Verify the server" in docs/operations/connect.md says. Each driver prints the records in one line. */
export const app: App = {
  packages: {
    npm: ['knex@3.1.0', 'sequelize@6.37.7', 'pg@8.16.3', 'mysql2@3.15.2'],
    pip: ['SQLAlchemy==2.0.44', 'psycopg2-binary==2.9.11', 'PyMySQL==1.1.2'],
    build: ['sh', '-c', buildGo, readFileSync(file('drivers.go'), 'utf8')],
  },
  async start(place) {
    const bindings = [
      await place.mount('postgres-my-web-binding'),
      await place.mount('mysql-my-web-binding'),
    ];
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
      for (const { folder: BINDING, file: path } of bindings) {
        const ofGo = {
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
          await place.run([join(place.packages, 'go/drivers')], { BINDING, ...ofGo }),
        ];
        lines.push(...outputs.flatMap((output) => output.trim().split('\n')));
      }
      return lines
        .map((line) => line.split(' '))
        .reduce((all, some) => all.filter((each) => some.includes(each)));
    };
  },
};
