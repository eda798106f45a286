import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KubeObject } from '../../kube/object.ts';
import { rules } from '../testing/rules.ts';
import { podFact as podFactOf } from './pod.ts';

/** Pods as kubelet, scheduler and garbage collector of Kubernetes leave them, cut down to what is read. */
const podFact = (pod: KubeObject) => podFactOf(rules, pod);

const created = '2026-01-01T00:00:00Z';
const since = '2026-01-01T00:01:00Z';
const atMs = Date.parse(since);

const pod = (status: object, spec: object = { nodeName: 'node1' }, metadata: object = {}): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'example-1', uid: 'u', resourceVersion: '5', creationTimestamp: created, ...metadata },
  spec: { containers: [{ name: 'db', image: 'example/db:1.0.0' }], ...spec },
  status,
});
const notReady = { type: 'Ready', status: 'False', reason: 'ContainersNotReady', lastTransitionTime: since };
const waiting = (reason: string, message?: string, lastState: object = {}, restartCount = 0) => ({
  phase: 'Pending',
  conditions: [notReady],
  containerStatuses: [{ name: 'db', restartCount, state: { waiting: { reason, message } }, lastState }],
});

test('an unschedulable pod', () => {
  const message = "0/1 nodes are available: 1 node(s) didn't match node selector.";
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    reason: 'Unschedulable',
    message,
    lastTransitionTime: since,
  };
  const fact = podFact(pod({ phase: 'Pending', conditions: [condition] }, {}));
  assert.deepEqual(fact.hindrance, {
    reason: 'Unschedulable',
    words: message,
    sinceMs: atMs,
    runsSinceMs: null,
  });
  assert.deepEqual([fact.nodeName, fact.hasRun, fact.trouble], [null, false, `Unschedulable: ${message}`]);
  const unbound = { ...condition, message: 'pod has unbound immediate PersistentVolumeClaims' };
  const { hindrance } = podFact(pod({ phase: 'Pending', conditions: [unbound] }, {}));
  assert.equal(hindrance?.lacksVolume, true);
});

test('a healthy pod whose node cannot resize it', () => {
  const message = "Node didn't have enough capacity: cpu, requested: 64000, capacity: 2000";
  const pending = { type: 'PodResizePending', status: 'True', reason: 'Infeasible', message };
  const conditions = [
    { ...notReady, status: 'True' },
    { ...pending, lastTransitionTime: since },
  ];
  const { ready, hindrance } = podFact(pod({ phase: 'Running', conditions }));
  const words = `Infeasible: ${message}`;
  assert.deepEqual(
    [ready, hindrance],
    [true, { reason: 'ResizePending', words, sinceMs: atMs, runsSinceMs: null }],
  );
});

test('an image that cannot be pulled', () => {
  const fact = podFact(pod(waiting('ImagePullBackOff', 'Back-off pulling image "example/none:1.0.0"')));
  assert.deepEqual(fact.hindrance, {
    reason: 'ImagePull',
    words: 'ImagePullBackOff: Back-off pulling image "example/none:1.0.0"',
    sinceMs: atMs,
    runsSinceMs: null,
  });
  assert.equal(fact.hasRun, false);
});

const terminated = { terminated: { exitCode: 2, message: 'first\nunknown flag: --nonesuch\n' } };

test('a container that exited on a full disk, whatever it logged afterwards', () => {
  const message = 'FATAL: could not write to file "log": No space left on device\nLOG: shut down\n';
  const full = { terminated: { exitCode: 1, message } };
  const { trouble, hindrance } = podFact(pod(waiting('CrashLoopBackOff', 'back-off 10s', full, 3)));
  assert.match(trouble ?? '', /No space left on device\)$/);
  assert.equal(hindrance?.lacksRoom, true);
});

test('a start script that may not enter its volume, in bash and in dash', () => {
  for (const message of ['cd: /data: Permission denied\n', "zookeeper: 17: cd: can't cd to /data\n"]) {
    const ended = { terminated: { exitCode: 2, message } };
    assert.equal(podFact(pod(waiting('CrashLoopBackOff', '', ended, 3))).hindrance?.lacksPermission, true);
  }
});

test('a Java termination message is the line before the stack trace', () => {
  const message = 'ERROR fatal\nCaused by: java.io.IOException: locked\n\tat a.B.c(B.java:1)\n\t... 3 more\n';
  const ended = { terminated: { exitCode: 1, message } };
  const { trouble } = podFact(pod(waiting('CrashLoopBackOff', 'back-off 10s', ended, 3)));
  assert.match(trouble ?? '', /IOException: locked\)$/);
});

test('a container that crashes over and over, while it waits and while it runs again', () => {
  const crashing = podFact(pod(waiting('CrashLoopBackOff', 'back-off 10s', terminated, 3)));
  assert.equal(crashing.hindrance?.words, 'CrashLoopBackOff (exit code 2: unknown flag: --nonesuch)');
  assert.equal(crashing.hasRun, true);
  const running = {
    name: 'db',
    restartCount: 4,
    state: { running: { startedAt: since } },
    lastState: terminated,
  };
  const again = podFact(pod({ phase: 'Running', conditions: [notReady], containerStatuses: [running] }));
  assert.deepEqual([again.hindrance?.reason, again.hindrance?.runsSinceMs], ['ContainerFailing', atMs]);
  const ready = { ...notReady, status: 'True' };
  const well = podFact(pod({ phase: 'Running', conditions: [ready], containerStatuses: [running] }));
  assert.deepEqual([well.ready, well.hindrance], [true, null]);
});

test('only a pod that was ready counts as having become unready', () => {
  const seen = (startedAt: string, ready: object = notReady) => {
    const running = { name: 'db', state: { running: { startedAt } } };
    return podFact(pod({ conditions: [ready], containerStatuses: [running] })).unreadySinceMs;
  };
  assert.equal(seen(created), atMs);
  assert.equal(seen(created, { ...notReady, status: 'True' }), undefined);
  const after = '2026-01-01T00:01:05Z';
  assert.equal(seen(after), undefined, 'it has not been ready since it began');
});

test('a starting container has no problem, but one that cannot be created has', () => {
  assert.equal(podFact(pod(waiting('ContainerCreating'))).hindrance, null);
  const fact = podFact(pod(waiting('CreateContainerConfigError', 'secret "s" not found')));
  assert.equal(fact.hindrance?.words, 'CreateContainerConfigError: secret "s" not found');
});

test('a pod that the kubelet evicted has terminated', () => {
  const message = 'The node was low on resource: memory.';
  const fact = podFact(pod({ phase: 'Failed', reason: 'Evicted', message }));
  assert.deepEqual(
    [fact.hindrance?.reason, fact.hindrance?.words, fact.hindrance?.sinceMs],
    ['PodFailed', `Evicted: ${message}`, Date.parse(created)],
  );
});

test('a terminating pod reports its deadline', () => {
  const fact = podFact(pod({ phase: 'Running' }, {}, { deletionTimestamp: since }));
  assert.deepEqual([fact.deleting, fact.endsByMs], [true, atMs]);
});

test('injected sidecars are ignored, at any position', () => {
  const agent = {
    name: 'agent',
    state: { waiting: { reason: 'ImagePullBackOff', message: 'no such agent' } },
  };
  const db = { name: 'db', containerID: 'containerd://db', state: { running: { startedAt: since } } };
  const ready = { ...notReady, status: 'True' };
  const status = {
    phase: 'Running',
    podIP: '10.0.0.1',
    conditions: [ready],
    containerStatuses: [agent, db],
  };
  const containers = [
    { name: 'agent', image: 'agent:1' },
    { name: 'db', image: 'example/db:1.0.0' },
  ];
  const fact = podFact(pod(status, { nodeName: 'node1', containers }));
  assert.deepEqual(
    [fact.image, fact.containerId, fact.hasRun, fact.trouble, fact.hindrance],
    ['example/db:1.0.0', 'containerd://db', true, null, null],
  );
});

test('the requested image is reported, even if admission rewrote it to a mirror', () => {
  const annotations = { 'quorate.io/image': 'example/db:1.0.0' };
  const containers = [{ name: 'db', image: 'mirror.example/db@sha256:0' }];
  assert.equal(podFact(pod({}, { containers }, { annotations })).image, 'example/db:1.0.0');
  assert.equal(podFact(pod({}, { containers })).image, 'mirror.example/db@sha256:0');
});

test('a container that ended because its image was changed has not failed, and the next one may', () => {
  const annotations = { 'quorate.io/changed-from': 'containerd://old' };
  const end = (containerID: string) => ({ terminated: { exitCode: 0, message: '', containerID } });
  const failing = (own: object) =>
    podFact(pod({ conditions: [notReady], containerStatuses: [{ name: 'db', ...own }] }, {}, { annotations }))
      .hindrance?.reason;
  const running = { running: { startedAt: since } };
  assert.equal(failing({ containerID: 'containerd://old', state: end('containerd://old') }), undefined);
  assert.equal(failing({ state: running, lastState: end('containerd://old') }), undefined);
  assert.equal(failing({ state: running, lastState: end('containerd://new') }), 'ContainerFailing');
});

test('a member waits for its init containers, and no longer', () => {
  const begins = { terminated: { exitCode: 0 } };
  const failed = { terminated: { exitCode: 1, message: 'a backup is not as it was kept' } };
  const status = (fetch: object) => ({
    ...waiting('PodInitializing'),
    initContainerStatuses: [
      { name: 'before', state: begins },
      { name: 'fetch', ...fetch },
    ],
  });
  const crashing = { state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: failed };
  const { hindrance, hasRun } = podFact(pod(status(crashing)));
  assert.deepEqual([hindrance?.reason, hasRun], ['ContainerFailing', false]);
  assert.match(hindrance?.words ?? '', /a backup is not as it was kept/);
  assert.equal(podFact(pod(status({ state: { running: {} } }))).hindrance, null);
});

test('an OOM kill is named, and not the last line of the log', () => {
  const terminated = { exitCode: 137, reason: 'OOMKilled', message: 'Connection ended\n' };
  const { hindrance } = podFact(pod(waiting('CrashLoopBackOff', '', { terminated })));
  assert.equal(hindrance?.words, 'CrashLoopBackOff (exit code 137: OOMKilled)');
  assert.equal(hindrance?.lacksMemory, true);
  const onFullDisk = { terminated: { ...terminated, message: 'No space left on device\n' } };
  assert.match(
    podFact(pod(waiting('CrashLoopBackOff', '', onFullDisk))).hindrance?.words ?? '',
    /No space left/,
  );
});

test('a JSON log is read like a text log', () => {
  const endedWith = (...entries: object[]) => {
    const message = entries
      .map((entry) => `${JSON.stringify({ logger: 'x'.repeat(300), ...entry })}\n`)
      .join('');
    return podFact(pod(waiting('CrashLoopBackOff', '', { terminated: { exitCode: 1, message } }))).hindrance;
  };
  const thrown = endedWith({ message: 'exiting\nIOException: log: I/O error\n at Some.method(Some.java:1)' });
  assert.equal(thrown?.words, 'CrashLoopBackOff (exit code 1: IOException: log: I/O error)');
  assert.equal(thrown?.diskError, 'Input/output error');
  const full = endedWith({ msg: 'cannot write', error: 'No space left on device' }, { msg: 'stopped' });
  assert.equal(full?.words, 'CrashLoopBackOff (exit code 1: cannot write: No space left on device)');
  assert.equal(full?.lacksRoom, true);
});
