import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Decision, readDecision, type StepRecord } from '../../reconciler/decision.ts';
import type { RecordingEntry } from '../../reconciler/recording.ts';
import { plain } from '../text/paint.ts';
import { causeOf } from './cause.ts';
import { historyOf } from './history.ts';
import { entryLines } from './lines.ts';
import { createTimeline } from './timeline.ts';
import { answerLines } from './tree.ts';
import { deduplicated, whyCondition, whyObject } from './why.ts';

const at = (second: number) => `2026-01-01T00:00:${String(second).padStart(2, '0')}.000Z`;

function event(
  second: number,
  type: 'added' | 'modified' | 'deleted',
  name: string,
  rest: object = {},
): RecordingEntry {
  const isCluster = name === 'db';
  const { metadata = {}, ...fields } = rest as { metadata?: object };
  const data = {
    apiVersion: 'v1',
    kind: isCluster ? 'EtcdCluster' : 'Pod',
    metadata: {
      name,
      namespace: 'default',
      uid: `uid-${name}`,
      resourceVersion: String(second),
      ...metadata,
    },
    ...fields,
  };
  const resource = isCluster ? 'etcdclusters' : 'pods';
  return {
    event: {
      subject: `quorate.events.local.etcd.default.db.${resource}.${name}`,
      storedAt: at(second),
      event: {
        specversion: '1.0',
        id: `${name}/${second}`,
        source: 'test',
        type: `io.quorate.kube.${type}`,
        time: at(second),
        datacontenttype: 'application/json',
        data,
      },
    },
  };
}

function reconcile(
  second: number,
  part: Partial<Decision> & { message: string; about?: string[]; conditions?: object[] },
): RecordingEntry {
  const { message, about, conditions = [], ...rest } = part;
  const decision = readDecision({
    format: 1,
    id: `decision-${second}`,
    kube: 'local',
    key: 'etcd/default/db',
    worker: 'w',
    engine: { name: 'etcd', version: 3 },
    wokenBy: [],
    traceId: '',
    time: at(second),
    spec: {},
    nowMs: 0,
    facts: { pods: { ok: true, value: [] } },
    steps: [],
    durationMs: { observe: 1, plan: 1, act: 1 },
    plan: { reason: 'Reason', message, about, steps: [], status: { conditions } },
    ...rest,
  });
  return { decision };
}

const did = (step: string, name: string, why = `pod ${name}: ${step}`): StepRecord => ({
  step,
  subject: name,
  why,
  outcome: 'done',
  durationMs: 1,
  object: { kind: 'Pod', name, uid: `uid-${name}` },
});
const scaling = { type: 'Scaling', status: 'True', reason: 'R', message: '' };

const lines = (records: RecordingEntry[], object: string) =>
  answerLines(whyObject(historyOf('db', records), object), plain);

test("a chain of causes skips reconciles that only waited, and ends at the user's edit", () => {
  const records = [
    event(1, 'added', 'db', { spec: { size: 1 } }),
    reconcile(2, { message: 'made', wokenBy: ['db/1'], steps: [did('createPod', 'db-1')] }),
    event(10, 'modified', 'db', { spec: { size: 2 } }),
    reconcile(11, {
      message: 'more are wanted',
      wokenBy: ['db/10'],
      steps: [{ ...did('addMember', 'other', 'db-2: added'), subject: 'db-2' }],
    }),
    reconcile(12, { message: 'waiting for etcd', conditions: [scaling] }),
    reconcile(13, { message: 'still waiting', conditions: [scaling] }),
    reconcile(14, { message: 'db-2 is made', steps: [did('createPod', 'db-2')] }),
    event(15, 'added', 'db-2'),
  ];
  assert.deepEqual(lines(records, 'pod/db-2'), [
    'pod/db-2 was created at 2026-01-01 00:00:15.000  (uid uid-db-2)',
    '└─ reconcile decision at 2026-01-01 00:00:14.000',
    '   ├─ ✔ creates pod db-2: createPod',
    '   ├─ because Reason: db-2 is made',
    '   ├─ observed: db-2 has no pod',
    '   └─ after reconcile decision at 2026-01-01 00:00:11.000, 2 reconciles later',
    "      ├─ ✔ adds a member to the database's membership: db-2: added",
    '      ├─ because Reason: more are wanted',
    '      ├─ observed: db-2 has no pod',
    '      └─ triggered by: etcdcluster/db changed at 2026-01-01 00:00:10.000: spec.size 1 → 2',
  ]);
});

test("a pod's deletion is attributed to a reconcile only if one of its steps deleted the pod", () => {
  const deleted = { metadata: { deletionTimestamp: at(5) } };
  const pod = [
    event(1, 'added', 'db-1'),
    event(5, 'modified', 'db-1', deleted),
    event(6, 'deleted', 'db-1', deleted),
  ];
  const ours = lines(
    [...pod, reconcile(4, { message: 'db-1 is too many', steps: [did('deletePod', 'db-1')] })],
    'pod/db-1',
  );
  assert.equal(ours[0], 'pod/db-1 was deleted at 2026-01-01 00:00:06.000  (uid uid-db-1)');
  assert.equal(ours[2], '   ├─ ✔ deletes pod db-1: deletePod');
  const theirs = lines(pod, 'pod/db-1');
  assert.match(theirs[1] ?? '', /by a user or another controller; gone at 00:00:06\.000$/);
});

test('the exit of a removed member is not a separate cause', () => {
  const ended = { status: { containerStatuses: [{ name: 'etcd', restartCount: 1 }] } };
  const running = { status: { containerStatuses: [{ name: 'etcd', restartCount: 0 }] } };
  const removed: StepRecord = {
    step: 'removeMember',
    subject: 'db-2',
    why: 'too many',
    outcome: 'done',
    durationMs: 1,
  };
  const pods = [
    event(1, 'added', 'db-2', running),
    event(5, 'modified', 'db-2', ended),
    event(8, 'deleted', 'db-2'),
  ];
  const deletion = reconcile(7, {
    message: 'db-2 is no member',
    wokenBy: ['db-2/5'],
    steps: [did('deletePod', 'db-2')],
  });
  const asked = [
    reconcile(3, { message: 'all well' }),
    reconcile(4, { message: 'db-2 is too many', steps: [removed] }),
  ];
  assert.match(
    lines([...pods, ...asked, deletion], 'pod/db-2').join('\n'),
    /after reconcile.*\n.*removes a member/,
  );
  // Without that step, the exit is a cause.
  assert.match(
    lines([...pods, deletion], 'pod/db-2').join('\n'),
    /triggered by: pod\/db-2 changed .*restartCount 0 → 1/,
  );
});

test('an eviction shows the reason that Kubernetes recorded', () => {
  const conditions = [
    { type: 'DisruptionTarget', status: 'True', reason: 'EvictionByEvictionAPI', message: 'drained' },
  ];
  const deleted = { metadata: { deletionTimestamp: at(5) }, status: { conditions } };
  const reported = lines([event(1, 'added', 'db-1'), event(5, 'modified', 'db-1', deleted)], 'pod/db-1');
  assert.match(
    reported.join('\n'),
    /db-1 is being deleted.*\n.*by Kubernetes: EvictionByEvictionAPI: drained/,
  );
});

test('every object that had a name is explained, newest first', () => {
  const other = { metadata: { uid: 'uid-later' } };
  const records = [
    event(1, 'added', 'db-1'),
    event(5, 'deleted', 'db-1'),
    event(8, 'added', 'db-1', other),
    reconcile(7, {
      message: 'db-1 returns',
      wokenBy: ['db-1/5'],
      steps: [{ ...did('createPod', 'db-1'), object: { kind: 'Pod', name: 'db-1', uid: 'uid-later' } }],
    }),
  ];
  const reported = lines(records, 'pod/db-1');
  assert.deepEqual(
    reported.filter((line) => /^pod/.test(line)).map((line) => line.replace(/ at .*uid /, ' ')),
    ['pod/db-1 was created uid-later)', 'pod/db-1 was deleted uid-db-1)', 'pod/db-1 was created uid-db-1)'],
  );
  assert.match(
    reported.join('\n'),
    /because Reason: db-1 returns[\s\S]*triggered by: pod\/db-1 was deleted at 2026-01-01 00:00:05/,
  );
});

test('a chain that has no known root says so', () => {
  const made = [
    reconcile(14, { message: 'db-2 is made', steps: [did('createPod', 'db-2')] }),
    event(15, 'added', 'db-2'),
  ];
  assert.match(lines(made, 'pod/db-2').at(-1) ?? '', /└─ earlier records have expired$/);
  const rested = [reconcile(12, { message: 'all well' }), ...made];
  assert.match(
    lines(rested, 'pod/db-2').at(-1) ?? '',
    /no recorded cause: the earlier reconcile decision found the cluster healthy/,
  );
  assert.match(lines([event(1, 'added', 'db-2')], 'pod/db-2').at(-1) ?? '', /by no recorded step/);
  assert.deepEqual(lines(made, 'pod/db-9'), []);
});

test('a long history with many converging chains shows each reconcile once', () => {
  const records: RecordingEntry[] = [event(0, 'added', 'db', { spec: { size: 9 } })];
  for (let index = 1; index < 29; index++) {
    const [name, before] = [`db-${index}`, `db-${index - 1}`];
    const steps = [
      did('createPod', name),
      { ...did('deletePod', before), why: `pod ${before}: makes room for ${name}` },
    ];
    records.push(event(2 * index - 1, 'added', before), event(2 * index + 1, 'deleted', before));
    records.push(
      reconcile(2 * index, {
        message: `${name} for ${before}`,
        wokenBy: [`${before}/${2 * index - 1}`],
        steps,
      }),
    );
  }
  records.push(event(58, 'added', 'db-28'));
  const answer = deduplicated(whyObject(historyOf('db', records), 'pod/db-28'));
  const text = JSON.stringify(answer);
  for (let index = 1; index < 29; index++) {
    const whole = text.split(`"decision":"decision-${2 * index}"`).length - 1;
    assert.ok(whole >= 1 && whole <= 3, `${whole} times`);
  }
});

test('a condition is explained by the first reconcile that set it', () => {
  const failing = { type: 'Available', status: 'False', reason: 'NoQuorum', message: 'one is left' };
  const status = (value: string) => ({ status: { conditions: [{ ...failing, status: value }] } });
  const records = [
    event(1, 'added', 'db', status('True')),
    reconcile(2, { message: 'all well', conditions: [{ ...failing, status: 'True' }] }),
    event(4, 'deleted', 'db-1'),
    reconcile(5, { message: 'one is gone', about: ['db-1'], wokenBy: ['db-1/4'], conditions: [failing] }),
    reconcile(6, { message: 'it is still gone', about: ['db-1'], conditions: [failing] }),
    event(7, 'modified', 'db', status('False')),
  ];
  const reported = answerLines(whyCondition(historyOf('db', records), 'Available'), plain);
  assert.deepEqual(reported.slice(0, 3), [
    'Available became False (NoQuorum: one is left) at 2026-01-01 00:00:07.000',
    '└─ reconcile decision at 2026-01-01 00:00:05.000',
    '   ├─ because Reason: one is gone',
  ]);
  assert.match(reported.at(-1) ?? '', /triggered by: pod\/db-1 was deleted at 2026-01-01 00:00:04/);
});

test('the step that records a refused request is red, in the timeline and in why', () => {
  const [step, why] = ['recordNotes', 'promotion refused: the source takes writes'];
  const record = reconcile(1, {
    message: why,
    plan: { reason: 'PromotionFailed', message: why, steps: [{ step, why, args: {} }] },
    steps: [{ step, why, outcome: 'done', durationMs: 1 }],
  });
  const history = historyOf('db', [record]);
  const causes = history.decisions.map((decision) => causeOf(history, decision));
  const answer = { parts: [{ what: 'the refusal', time: at(1), causes }] } as Parameters<
    typeof answerLines
  >[0];
  const paint = (colour: string, text: string) => `<${colour}>${text}`;
  for (const lines of [
    createTimeline()(record).flatMap((entry) => entryLines(entry, paint)),
    answerLines(answer, paint),
    answerLines(answer, paint, true),
  ]) {
    assert.match(lines.join('\n'), /<red>(✘|recordNotes)/);
    assert.doesNotMatch(lines.join('\n'), /<green>/);
  }
});
