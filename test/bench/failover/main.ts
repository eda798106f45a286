import { readFileSync, writeFileSync } from 'node:fs';
import { operatorNamespace } from '../../e2e/run/install.ts';
import type { History } from '../../explore/history.ts';
import { hasPassed, summaryOf } from '../../explore/report.ts';
import { nodeClient } from '../../explore/run/default-client.ts';
import { throughPooler } from '../../explore/run/default-clients.ts';
import { play } from '../../explore/run/play.ts';
import type { Run } from '../../explore/run/run.ts';
import { openNodes } from '../../explore/run/site.ts';
import type { Step } from '../../explore/step.ts';
import { execute } from '../../kubernetes/nodes.ts';
import { measureAgentCost } from './agent-cost.ts';
import { Contest, type Contestant } from './measure.ts';
import { otherDrivers } from './other-drivers.ts';
import { measureOwnNode, toOwnNode } from './own-node.ts';
import { cellOf, median, secondsOf, withRow } from './table.ts';

/** `npm run bench -- failover`, on four nodes that are up. */

const page = 'docs/operations/client-failover.md';
/** Only a run of three writes the page. */
const repeats = Number(process.env['REPEATS'] ?? 3);
const everyMs = 200;

const clusters: Record<string, [row: string, history: Omit<History, 'steps'>]> = {
  postgres: ['PostgreSQL', { engine: 'postgres', start: { pooler: {} } }],
  mysql: ['MySQL', { engine: 'mysql' }],
  redis: ['Redis, one shard', { engine: 'redis', start: { shards: 1, replicas: 2 } }],
  'redis-cluster': ['Redis Cluster', { engine: 'redis', start: { shards: 3, replicas: 1 } }],
  mongodb: ['MongoDB', { engine: 'mongodb' }],
  etcd: ['etcd', { engine: 'etcd' }],
  nats: ['NATS', { engine: 'nats' }],
  zookeeper: ['ZooKeeper', { engine: 'zookeeper' }],
  kafka: ['Kafka', { engine: 'kafka' }],
  cassandra: ['Cassandra', { engine: 'cassandra' }],
};

const events: Record<string, string> = {
  planned: 'Planned',
  'power-off': 'Power loss',
  'hang-disk': 'Hung disk',
};

function stepOf(event: string, { cluster }: Run): Step {
  if (event !== 'planned') return { do: event, member: 'leader' };
  return cluster.engine.switchesOver
    ? { do: 'switchover', member: 'follower' }
    : { do: 'delete-pod', member: 'leader' };
}

const columns = ['defaults', 'timeouts', 'agent'];

/** Each client is named after its row and column. */
type Row = [title: string, Contestant[]];

async function rowsOf(name: string, row: string, { cluster, application }: Run): Promise<Row[]> {
  const { binding } = application;
  const inRow = (title: string, command: string[], to = binding): Row => [
    title,
    columns
      .filter((column) => column !== 'timeouts' || 'node-options' in to || 'failover-uri' in to)
      .map((column) => ({
        name: `${title}, ${column}`,
        command: column === 'timeouts' ? [...command, column] : command,
        binding: to,
        hasAgent: column === 'agent',
      })),
  ];
  const node = nodeClient(cluster.engine.name, everyMs);
  return [
    inRow(row, node),
    ...(cluster.resource?.spec?.['pooler'] ? [inRow(`${row}, pooler`, node, throughPooler(binding))] : []),
    ...(await otherDrivers(name)).map(([driver, command]) => inRow(`${row}, ${driver}`, command)),
  ];
}

function chosen<Value>(variable: string, all: Record<string, Value>): [string, Value][] {
  return (process.env[variable]?.split(',') ?? Object.keys(all)).map((name) => {
    if (all[name] === undefined) throw new Error(`${variable} takes ${Object.keys(all).join(', ')}`);
    return [name, all[name]];
  });
}

const chosenClusters = chosen('LIFE', clusters);
const chosenFaults = chosen('FAULTS', {
  ...events,
  none: 'The cost of the node agent',
  'own-node': 'With Quorate',
});
const isChosen = (fault: string): boolean => chosenFaults.some(([name]) => name === fault);
const chosenEvents = chosenFaults.filter(([name]) => name in events);

type Take = (step: Step) => Promise<void>;

async function measureRows(
  rows: Row[],
  [event, title]: [string, string],
  run: Run,
  take: Take,
): Promise<void> {
  using contest = new Contest(
    run,
    rows.flatMap(([, contestants]) => contestants),
  );
  const results: Awaited<ReturnType<Contest['measure']>>[] = [];
  while (results.length < repeats) {
    // Recent faults would lengthen the wait for the next fence, and spend the budget.
    for (const key of ['disks', 'disruptions']) await run.cluster.annotate(`quorate.io/${key}`, null);
    const result = await contest.measure(stepOf(event, run), take);
    run.timeline.add('result', `cluster: ${secondsOf(result.clusterMs)}`);
    for (const [name, sample] of result.samples) run.timeline.add('result', `${name}: ${cellOf([sample])}`);
    results.push(result);
  }
  const ofCluster = event === 'planned' ? '-' : secondsOf(median(results.map(({ clusterMs }) => clusterMs)));
  for (const [row] of rows) {
    const samplesOf = (column: string) =>
      results.flatMap(({ samples }) => samples.get(`${row}, ${column}`) ?? []);
    const cells = [row, title, ofCluster, ...columns.map((column) => cellOf(samplesOf(column)))];
    console.log(cells.join(' | '));
    if (repeats === 3) writeFileSync(page, withRow(readFileSync(page, 'utf8'), cells));
  }
}

async function measureAll(name: string, row: string, run: Run, take: Take): Promise<void> {
  run.defaults.stop();
  const rows = (await rowsOf(name, row, run)).filter(([title]) =>
    new RegExp(process.env['ROWS'] ?? '').test(title),
  );
  // redis-py is there for what ioredis hides by resending: the errors of a switchover.
  const together = rows.filter(([title]) => !title.endsWith('redis-py'));
  // The logins of all rows at once would take longer than a switchover.
  for (const event of chosenEvents)
    for (const some of event[0] === 'planned' ? rows.map((each) => [each]) : [together])
      await measureRows(some, event, run, take);
}

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => stop.abort());
const site = await openNodes();
const kubectl = (...args: string[]) => execute('kubectl', '--kubeconfig', site.bench.kubeconfig, ...args);

async function onCluster(
  name: string,
  cluster: Omit<History, 'steps'> & Partial<History>,
  improvise: (run: Run, take: Take) => Promise<void>,
): Promise<void> {
  if (stop.signal.aborted) return;
  const [history, folder] = [{ steps: [], ...cluster }, `.quorate/explore/failover-${name}`];
  const outcome = await play(history, { site, folder, signal: stop.signal, improvise });
  console.log(summaryOf({ title: name, history, outcome, folder, flags: '' }));
  if (!hasPassed({ history, outcome })) process.exitCode = 1;
}

// The value also makes Quorate poll etcd's members more often.
if (isChosen('none'))
  await onCluster('node-agent', { engine: 'etcd' }, async (run) => console.log(await measureAgentCost(run)));

// The clients of the other engines need no Quorate to follow a failover.
for (const [name, [row, cluster]] of isChosen('own-node') ? chosenClusters : []) {
  if (!['postgres', 'mysql', 'redis'].includes(name)) continue;
  // These steps also place a member on Quorate's node. The pooler has a row of its own above.
  const history = {
    ...cluster,
    ...(name === 'postgres' && { start: {} }),
    steps: [toOwnNode, { do: 'settle' }],
  };
  await onCluster(`${name}-own-node`, history, async (run, take) => {
    const cells = [row, 'Power loss of a node', ...(await measureOwnNode(run, take, repeats))];
    console.log(cells.join(' | '));
    if (repeats === 3) writeFileSync(page, withRow(readFileSync(page, 'utf8'), cells));
  });
}

// Quorate and the applications have a node without members.
const ownNode = await kubectl(
  ...['get', 'pods', '--namespace', operatorNamespace, '--selector', 'app.kubernetes.io/component=operator'],
  '--output=jsonpath={.items[0].spec.nodeName}',
);
await kubectl('cordon', ownNode);
try {
  for (const [name, [row, cluster]] of chosenEvents.length > 0 ? chosenClusters : [])
    await onCluster(name, cluster, (run, take) => measureAll(name, row, run, take));
} finally {
  await kubectl('uncordon', ownNode);
}
