import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { example } from '../../libs/engines/etcd/example.ts';
import { thingsToTry } from '../../services/cli/show/things-to-try.ts';
import { olderVersion as version } from '../support/etcd-versions.ts';
import { until } from '../support/wait.ts';
import { adoptCluster } from './cluster.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';

/** A new user's first hour: apply, inspect and use the example with the documented commands. */

const name = 'example-etcd-cluster';
const members = [1, 2, 3].map((number) => `${name}-${number}`);

const seen = await openStage({ servers: [example.servers] });
const { stage, watched } = seen;
const cluster = adoptCluster(seen, { after }, name, { claims: true });

test('the example becomes three ready members after kubectl apply', async (t) => {
  const startedMs = performance.now();
  await stage.kubectl('apply', '-f', stage.exampleFile);
  await stage.kubectl('wait', '--for=condition=Available', `etcd/${name}`, '--timeout=60s');
  await cluster.until('all three are ready', () => statusOf(watched.resource(name)).readyMembers === 3);
  const tookMs = performance.now() - startedMs;
  t.diagnostic(`kubectl apply to three ready members: ${Math.round(tookMs)} ms`);
});

test('the status has every field that users of the etcd operator know', async () => {
  await cluster.settled(3);
  // A ready member may briefly be too slow to respond.
  const resource = await until('all three are ready', () => {
    const now = watched.resource(name);
    return statusOf(now).readyMembers === 3 && conditionOf(now, 'Recovering')?.status === 'False' && now;
  });
  const { conditions = [], placement: _, topology, failovers, certificate, ...status } = statusOf(resource);
  assert.deepEqual(Object.keys(certificate as object).sort(), ['notAfter', 'notBefore']);
  assert.deepEqual([(topology as object[]).length, (failovers as { count: number }).count], [3, 0]);
  assert.deepEqual(status, {
    phase: 'Running',
    controlPaused: false,
    size: 3,
    readyMembers: 3,
    faultTolerance: 1,
    serviceName: `${name}-client`,
    clientPort: 2379,
    members: { ready: members, unready: [] },
    currentVersion: version,
    observedGeneration: resource.metadata.generation,
    risks: ['no login', 'plaintext clients', 'no backup'],
    binding: { name: `${name}-app` },
    selector: `quorate.io/engine=etcd,quorate.io/cluster=${name}`,
  });
  // The sandbox's volumes are on this machine's disk, however full that is.
  const { DiskSpaceLow: _disk, ...held } = Object.fromEntries(
    conditions.map(({ type, status: holds }) => [type, holds]),
  );
  const nodes = cluster.pods().map(({ spec }) => (spec as { nodeName: string }).nodeName);
  const zoneLabel = '-o=jsonpath={.metadata.labels.topology\\.kubernetes\\.io/zone}';
  const zones = await Promise.all(nodes.map((node) => stage.kubectl('get', 'node', node, zoneLabel)));
  const survives = (places: string[]) =>
    places.includes('') ? 'Unknown' : new Set(places).size === 3 ? 'True' : 'False';
  assert.deepEqual(held, {
    Available: 'True',
    Recovering: 'False',
    Scaling: 'False',
    Upgrading: 'False',
    SpecApplied: 'True',
    Degraded: 'False',
    Blocked: 'False',
    Ready: 'True',
    Reconciling: 'False',
    Stalled: 'False',
    // Only its own namespace is admitted.
    Open: 'False',
    Durable: 'True',
    Protected: 'False',
    // The example of the etcd operator names a version of 2018.
    VersionSupported: 'False',
    SurvivesNodeLoss: survives(nodes),
    SurvivesZoneLoss: survives(zones),
  });
  for (const condition of conditions as unknown as Record<string, string>[]) {
    assert.match(condition['lastTransitionTime'] ?? '', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/);
    assert.match(condition['lastUpdateTime'] ?? '', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/);
  }
  assert.equal(conditionOf(resource, 'Available')?.message, '3 of 3 voting members reach quorum');
});

test('kubectl get etcd shows size, ready, version, phase and age', async () => {
  // A ready member may briefly be too slow to respond.
  const [header, row] = await until('all three are ready', async () => {
    const lines = (await stage.kubectl('get', 'etcd')).split('\n').map((line) => line.split(/\s+/));
    return lines[1]?.[2] === '3' && lines;
  });
  assert.deepEqual(header, ['NAME', 'SIZE', 'READY', 'VERSION', 'PHASE', 'AGE']);
  assert.deepEqual(row?.slice(0, 5), [name, '3', '3', version, 'Running']);
});

test('kubectl explain describes every field of the pod policy', async () => {
  const text = await stage.kubectl('explain', 'etcdcluster.spec.pod');
  const known =
    'labels annotations nodeSelector affinity antiAffinity tolerations resources etcdEnv securityContext ' +
    'persistentVolumeClaimSpec busyboxImage DNSTimeoutInSecond ClusterDomain';
  for (const field of known.split(' ')) {
    // A field's line, and below it, indented, at least one line that describes it.
    assert.match(text, new RegExp(`^ {2,3}${field}\\t<[^>]*>.*\\n {4,5}\\S`, 'm'), `${field} is described`);
  }
  assert.match(await stage.kubectl('explain', 'etcdcluster.spec.size'), /Desired number of members/);
  assert.match(await stage.kubectl('explain', 'etcdcluster.status.phase'), /Failed while quorum is lost/);
});

test('kubectl describe shows events that read like a log of what was done and why', async () => {
  const wanted = [
    `IssueCertificate certificate ${name}-tls: the members need it for TLS`,
    `ApplyNetworkPolicy NetworkPolicy ${name}.ingress: restricts the peer and admin ports to the members and Quorate`,
    'RecordNotes recording a new cluster of 3 before creating members, so that it is never bootstrapped twice',
    `ApplyService Service ${name}: gives the members their DNS names, and records the last member number`,
    `ApplyService Service ${name}-client: routes clients to the ready members after the bootstrap`,
    `ApplyBinding Secret ${name}-app: holds the connection details for applications`,
    ...members.flatMap((member, index) => [
      `CreateClaim PVC ${member}: holds the member's data`,
      `CreatePod pod ${member}: seed ${index + 1} of 3`,
    ]),
    'RecordNotes the cluster is bootstrapped: its seeds have quorum, so any new member must join it',
    `ApplyService Service ${name}-client: routes clients to the ready members`,
    `ApplyBudget PDB ${name}: 2 pods must stay ready during a drain`,
  ];
  // Several observers write the events of different reconciles, so events may arrive out of order.
  const log = await until('the events are written', async () => {
    // A member's bootstrap is recorded as soon as the member is ready, and the policy gets a pod as owner once that pod is seen.
    // On a busy machine, a slow member is fenced for a moment.
    const lines = eventLines(await stage.kubectl('describe', 'etcd', name)).filter(
      (line) =>
        !/^NoteBegun |must stay in force|^SetLabels pod \S+ (fencing it|lifting its fence)/.test(line),
    );
    return lines.length > wanted.length && lines;
  });
  assert.deepEqual(log.slice(0, wanted.length), wanted);
  // A slow member also causes events about the cluster's availability.
  const turns = log.slice(wanted.length);
  assert.ok(turns.some((line) => /^Available [23] of 3 voting members reach quorum$/.test(line)));
  for (const line of turns) assert.match(line, /^(Available|Unavailable|Recovering|Recovered) /);
});

/** Reason and message of each event that kubectl describe prints, in its order. */
function eventLines(description: string): string[] {
  const [, table = ''] = description.split(/^Events:\n/m);
  const rows = table.split('\n').slice(2);
  return rows.flatMap((row) => {
    const [, reason, message] = /^\s+(?:Normal|Warning)\s+(\S+)\s+.*?\s+quorate\s+(.*)$/.exec(row) ?? [];
    return reason === undefined ? [] : [`${reason} ${message}`];
  });
}

test('pods and services carry the labels that selectors of the etcd operator expect', async () => {
  const objects = await stage.list('pods,services', `app=etcd,etcd_cluster=${name}`);
  const names = objects.map((object) => `${object.kind} ${object.metadata.name}`).sort();
  assert.deepEqual(names, [
    ...members.map((member) => `Pod ${member}`),
    `Service ${name}`,
    `Service ${name}-client`,
  ]);
  for (const { metadata } of objects) {
    assert.equal(metadata.labels?.['app.kubernetes.io/managed-by'], 'quorate');
    assert.equal(metadata.ownerReferences?.[0]?.kind, 'EtcdCluster');
  }
});

test('the headless service publishes unready members on 2379 and 2380, the client service has 2379', async () => {
  const [headless, client] = await Promise.all([
    stage.get('service', name),
    stage.get('service', `${name}-client`),
  ]);
  const specOf = (service: typeof headless) =>
    (service?.['spec'] ?? {}) as {
      clusterIP?: string;
      publishNotReadyAddresses?: boolean;
      ports?: { port: number }[];
    };
  const portsOf = (service: typeof headless) => specOf(service).ports?.map(({ port }) => port);
  assert.equal(specOf(headless).clusterIP, 'None');
  assert.equal(specOf(headless).publishNotReadyAddresses, true);
  assert.deepEqual(portsOf(headless), [2379, 2380]);
  assert.notEqual(specOf(client).clusterIP, 'None');
  assert.deepEqual(portsOf(client), [2379]);
});

test('kubectl exec with etcdctl reads on one member what it wrote on another, and through the client service', async () => {
  const [first = '', second = '', third = ''] = members;
  const etcdctl = (pod: string, ...args: string[]) => stage.kubectl('exec', pod, '--', 'etcdctl', ...args);
  assert.equal(await etcdctl(first, 'put', 'hello', 'world'), 'OK\n');
  assert.equal(await etcdctl(second, 'get', 'hello', '--print-value-only'), 'world\n');
  const service = `--endpoints=http://${name}-client:2379`;
  assert.equal(await etcdctl(third, service, 'get', 'hello', '--print-value-only'), 'world\n');
});

test('kubectl logs shows the log of etcd itself', async () => {
  assert.match(await stage.kubectl('logs', `${name}-1`), /etcd/);
  assert.equal((await stage.kubectl('logs', `${name}-1`, '--tail=1')).trim().split('\n').length, 1);
});

/** Runs one line in a shell, as in a second terminal; `quorate up` would be found by its folder. */
function begin(line: string) {
  const { KUBECONFIG, NATS_URL, ...environment } = process.env;
  // npm has put node_modules/.bin on this test's PATH. A reader's shell does not have it.
  const readers = (environment['PATH'] ?? '').split(':').filter((dir) => !dir.endsWith('node_modules/.bin'));
  const places = { KUBECONFIG: stage.kubeconfigPath, NATS_URL: stage.operator.natsUrl };
  const PATH = [dirname(environment['KUBECTL'] ?? ''), ...readers].join(':');
  const env = { ...environment, ...places, PATH };
  return promisify(execFile)('/bin/sh', ['-ec', line], { env, timeout: 150_000 });
}

const shell = async (line: string): Promise<string> => (await begin(line)).stdout;

/** The console runs until Ctrl-C. test/console tests its page. */
async function assertServesPage(): Promise<void> {
  // Without npx, which would not pass the signal on.
  const running = begin(`exec '${process.execPath}' node_modules/.bin/quorate ui --no-open`);
  let printed = '';
  running.child.stdout?.on('data', (text: string) => {
    printed += text;
  });
  try {
    const address = () => /http:\S+(?=\s)/.exec(printed)?.[0];
    await Promise.race([running, until('it tells its address', address, 150_000)]);
    assert.match(await (await fetch(address() ?? '')).text(), /<title>.*Quorate/);
  } finally {
    running.child.kill('SIGINT');
  }
  await running;
}

/** The expected output by command prefix. A command without an entry fails the test. */
const expected: Record<string, RegExp> = {
  'kubectl apply': /example-etcd created/,
  'kubectl get': /example-etcd-cluster/,
  'kubectl describe etcd': /Events:[\s\S]*CreatePod/,
  'kubectl exec': /OK|hello/,
  'kubectl delete pod': /deleted/,
  'kubectl scale': /scaled/,
  'kubectl explain': /FIELDS:/,
  'until kubectl exec': /hello\nworld/,
  'npx quorate new': /kind: EtcdCluster/,
  'npx quorate incidents': /Pod example-etcd-cluster-2 was deleted, and not by Quorate/,
  'npx quorate why': /creates pod example-etcd-cluster-2/,
  'npx quorate': /example-etcd-cluster|Usage/,
};

async function assertWorks(line: string): Promise<void> {
  if (line === 'npx quorate ui') return assertServesPage();
  const [, pattern] = Object.entries(expected).find(([start]) => line.startsWith(start)) ?? [];
  assert.ok(pattern, `the test knows what to expect of: ${line}`);
  assert.match(await shell(line), pattern, line);
}

const isCommand = (line: string) => /^(until )?(kubectl|npx) /.test(line);

// Many commands, each a separate process: three minutes, measured in parallel with two other files.
test('every command of the README and the quickstart works as written, and then all that npm start suggests', {
  timeout: 600_000,
}, async () => {
  const pages = await Promise.all(['README.md', 'docs/quickstart.md'].map((path) => readFile(path, 'utf8')));
  const text = pages.join('');
  // In the order of the pages: each line of a shell block, and each command in the text that has arguments.
  const lines = [...text.matchAll(/^```sh\n([\s\S]*?)^```$|`((?:kubectl \w+|npx quorate) [^`]+)`/gm)].flatMap(
    ([, block, inline = '']) => block?.trim().split('\n') ?? inline,
  );
  // The stage has done what "npm start" does, whose own command test/integration/cli-up.test.ts runs.
  const commands = lines.filter((line) => !/^npm (ci && npm start|test)\b/.test(line));
  assert.ok(commands.length >= 15, `found ${commands.length} command lines`);
  for (const line of commands) await assertWorks(line);
  await stage.kubectl('delete', '-f', 'deploy/examples/etcd.yaml');
  await cluster.settled(5);

  const toTry = thingsToTry(example)
    .map((line) => line.trim())
    .filter(isCommand);
  assert.equal(toTry.length, 5);
  // --watch never exits, and a single run shows the same.
  for (const line of toTry) await assertWorks(line.replace(' --watch', ''));
  await cluster.settled(5);
  await cluster.finish();
});
