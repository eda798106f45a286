import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { install } from '../../apps/packages.ts';
import { execute } from '../../kubernetes/nodes.ts';

/** Clients in Java and Python. They need a JDK, Maven, and Debian's python3-psycopg2 and python3-venv. */

const artifacts = [
  'com.zaxxer:HikariCP:7.1.0',
  'org.slf4j:slf4j-api:2.0.20',
  'org.slf4j:slf4j-nop:2.0.20',
  'org.postgresql:postgresql:42.7.15',
  'com.mysql:mysql-connector-j:26.10.0',
];

async function hikari(): Promise<string[]> {
  const folder = join(tmpdir(), 'quorate-jdbc');
  for (const artifact of artifacts)
    if (!existsSync(join(folder, `${artifact.split(':').slice(1).join('-')}.jar`)))
      await execute('mvn', '-q', 'dependency:copy', `-Dartifact=${artifact}`, `-DoutputDirectory=${folder}`);
  const classPath = ['-cp', `${folder}:${folder}/*`];
  await execute('javac', ...classPath, '-d', folder, join(import.meta.dirname, 'Hikari.java'));
  return ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData', ...classPath, 'Hikari'];
}

async function redisPy(): Promise<string[]> {
  const folder = await install({ pip: ['redis==8.2.1'] });
  return [join(folder, 'python/bin/python'), join(import.meta.dirname, 'redis_py.py')];
}

/** `cluster` is a key of `clusters` in main.ts. */
export async function otherDrivers(cluster: string): Promise<[name: string, command: string[]][]> {
  if (cluster === 'mysql') return [['JDBC', await hikari()]];
  if (cluster === 'redis') return [['redis-py', await redisPy()]];
  if (cluster !== 'postgres') return [];
  return [
    ['JDBC', await hikari()],
    ['libpq', ['/usr/bin/python3', join(import.meta.dirname, 'libpq.py')]],
  ];
}
