import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execute } from '../../kubernetes/nodes.ts';

/** Clients for the keys `jdbc-uri` and `libpq-uri`. They need a JDK, Maven, and Debian's python3-psycopg2. */

const artifacts = [
  'com.zaxxer:HikariCP:6.3.0',
  'org.slf4j:slf4j-api:2.0.17',
  'org.slf4j:slf4j-nop:2.0.17',
  'org.postgresql:postgresql:42.7.7',
  'com.mysql:mysql-connector-j:9.3.0',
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

export async function otherDrivers(engine: string): Promise<[name: string, command: string[]][]> {
  if (engine === 'mysql') return [['JDBC', await hikari()]];
  if (engine !== 'postgres') return [];
  return [
    ['JDBC', await hikari()],
    ['libpq', ['/usr/bin/python3', join(import.meta.dirname, 'libpq.py')]],
  ];
}
