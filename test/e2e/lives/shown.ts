import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Bench } from '../bench/bench.ts';
import type { Chapter } from './life.ts';

/** What each life showed when it was last told whole, and the README's table that is made of that. */

export interface Shown {
  engine: string;
  kubernetes: Bench['kubernetes'];
  /** Whether each chapter passed. One that was skipped after a failure did not. */
  chapters: Partial<Record<Chapter, boolean>>;
}

const folder = join(import.meta.dirname, 'shown');
const readme = join(import.meta.dirname, '../../../README.md');

/** The rows of the table, in their order. */
const titles = {
  etcd: 'etcd',
  redis: 'Redis',
  postgres: 'PostgreSQL',
  mysql: 'MySQL',
  mongodb: 'MongoDB',
  cassandra: 'Cassandra',
  zookeeper: 'ZooKeeper',
  kafka: 'Kafka',
  nats: 'NATS',
  app: 'App',
};

/** Its columns, and the chapters that show each. */
const capabilities: Record<string, Chapter[]> = {
  Create: ['it is created'],
  Scale: ['it grows', 'it shrinks'],
  Heal: [
    'a process is killed: it is started again in its pod',
    'a pod is lost: it returns with its data',
    'a pod is lost with its disk: there is a member with a new one',
    'all pods and services are lost at once: it returns with its data',
  ],
  Upgrade: ['it is upgraded, one member after another'],
  'Back up, restore': ['a backup of it becomes another cluster'],
  'Turn to TLS': ['it turns to TLS while it serves'],
  'Undo a deletion': ['it is deleted by mistake and applied again: it has its data'],
};

const places = { sandbox: 'sandbox', real: 'Kubernetes' } as const;

/** The table in Markdown. A capability has its mark if each of its chapters passed in each life of that engine. Pure. */
export function tableOf(shown: Shown[]): string {
  const rows = Object.entries(titles).map(([name, title]) => {
    const lives = shown.filter(({ engine }) => engine === name);
    const marks = Object.values(capabilities).map((wanted) => {
      const results = lives.flatMap(({ chapters }) => wanted.map((chapter) => chapters[chapter]));
      if (results.includes(false)) return '**failed**';
      return results.length > 0 && results.every(Boolean) ? '✓' : '–';
    });
    const where = Object.entries(places).filter(([place]) => lives.some((life) => life.kubernetes === place));
    return [`[${title}](docs/${name}.md)`, ...marks, where.map(([, word]) => word).join(', ')];
  });
  const head = ['Database', ...Object.keys(capabilities), 'Shown on'];
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}

export const readShown = (): Shown[] =>
  globSync(join(folder, '*/*.json')).map((path) => JSON.parse(readFileSync(path, 'utf8')) as Shown);

/** Keeps what the life of this name has shown in place of what it showed there before, and writes the README's table anew. */
export function noteShown(name: string, shown: Shown): void {
  const path = join(folder, shown.kubernetes, `${name}.json`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${JSON.stringify(shown, undefined, 2)}\n`);
  const table = /^\| Database \|.*\n(\|.*\n)+/m;
  writeFileSync(readme, readFileSync(readme, 'utf8').replace(table, tableOf(readShown())));
}
