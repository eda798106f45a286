import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, test } from 'node:test';
import { isFromRefresh, stagingState } from '../../libs/controllers/staging/state.ts';
import { engineOf } from '../../libs/engines/index.ts';
import { engineNames } from '../../libs/engines/names.ts';
import { plannerOf } from '../../libs/engines/planners.ts';
import { incidentsOf } from '../../libs/inspect/incidents/derive.ts';
import { keyOf } from '../../libs/inspect/records/entry.ts';
import { readRecording } from '../../libs/inspect/records/file.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { parseKey } from '../../libs/kube/key.ts';
import { createMemoryKube } from '../../libs/kube/memory-kube.ts';
import { type KubeObject, labels, resourceTypes } from '../../libs/kube/object.ts';
import { foreignServiceOf, workloadOf } from '../../libs/members/adoption/facts.ts';
import { segmentsIn } from '../../libs/members/backup/archive-segments.ts';
import { snapshotsOf, storedOf, whyUnusable } from '../../libs/members/backup/snapshots/objects.ts';
import type { Facts } from '../../libs/members/facts/facts.ts';
import { admit } from '../../libs/members/tenants/admission.ts';
import { blockedStateOf } from '../../libs/reconciler/blocked-status.ts';
import { type Engine, labelsOf } from '../../libs/reconciler/contract.ts';
import { type Decision, readDecision } from '../../libs/reconciler/decision.ts';
import { runReconcile } from '../../libs/reconciler/reconcile.ts';
import { decodeRecording } from '../../libs/reconciler/recording.ts';
import { everything } from '../../libs/reconciler/scope.ts';
import { folderStore } from '../../libs/store/folder.ts';
import { logSince } from '../../services/backup/archive/ranges.ts';
import { cipherOf } from '../../services/backup/cipher.ts';
import { readManifest } from '../../services/backup/manifests.ts';
import { verifyBackup } from '../../services/backup/read.ts';
import { readSegment } from '../../services/backup/read-log.ts';
import { drain } from '../../services/backup/read-object.ts';
import { freshFolder, quorate } from '../support/command.ts';
import { type Fixture, fixtureKey, fixturesOf, objectsOf, unpack } from './fixtures.ts';
import { releases } from './releases.ts';
import { expectedDifferences, kindsOfDifferences } from './replay-differences.ts';

const { signal } = new AbortController();
const recordingOf = ({ path }: Pick<Fixture, 'path'>) => decodeRecording(readFileSync(path));
const [first = '', ...later] = releases;

test('every release has left a recording, objects and a backup of each engine that it had', () => {
  for (const release of later)
    for (const kind of ['quorate', 'objects.json.gz', 'backup.tar.zst'] as const) {
      const names = fixturesOf(kind).flatMap((each) =>
        each.release === release ? each.name.replace('shortest-', '') : [],
      );
      assert.deepEqual(
        engineNames.filter((name) => !names.includes(name)),
        [],
        `${release} ${kind}`,
      );
    }
});

describe('recordings', () => {
  for (const release of releases)
    test(`${release}: every record is read, and replays as replay-differences.yaml says`, () => {
      const fixtures = fixturesOf('quorate').filter((each) => each.release === release);
      const found = fixtures.flatMap(({ name, path }) => {
        const { decisions } = recordingOf({ path });
        assert.ok(decisions.length > 5, name);
        return decisions.flatMap((decision) => {
          const planner = plannerOf(decision.engine.name) ?? assert.fail(decision.engine.name);
          if (decision.facts) planner.roles?.(decision.facts);
          return kindsOfDifferences(planner, decision).map((kind) => `${name}: ${kind}`);
        });
      });
      const all = fixtures.map(({ name }) => name);
      const [actual, listed] = [new Set(found), new Set(expectedDifferences(release, all))];
      assert.deepEqual(
        {
          unlisted: [...actual].filter((each) => !listed.has(each)),
          gone: [...listed].filter((each) => !actual.has(each)),
        },
        { unlisted: [], gone: [] },
      );
    });

  test('the incidents and the planned work in them are told apart', async () => {
    const found: string[] = [];
    for (const { release, name, path } of fixturesOf('quorate')) {
      const { entries } = await readRecording(path);
      for (const [key = '', records] of Map.groupBy(entries, keyOf)) {
        const { incidents, planned } = incidentsOf(key, records);
        found.push(
          ...incidents.map(({ kind, cause }) => `${release} ${name}: ${kind} by ${cause.kind}`),
          ...planned.map(({ summary }) => `${release} ${name}: ${summary}`),
        );
      }
    }
    assert.deepEqual([...new Set(found.filter((each) => each.startsWith('2cd8b83d')))].sort(), [
      '2cd8b83d adopted: the cluster was promoted',
      '2cd8b83d redis: 1 switchover',
      // These members were short of CPU.
      '2cd8b83d shortest-cassandra: MemberDown by Hang',
      '2cd8b83d shortest-cassandra: Unavailable by Hang',
      '2cd8b83d shortest-mongodb: MemberDown by Hang',
      '2cd8b83d staging: 1 restart',
    ]);
    assert.deepEqual(found.filter((each) => !each.startsWith('2cd8b83d')).sort(), [
      // All members had missed one query.
      '69c6756e mysql: QuorumLost by Unknown',
      '69c6756e postgres: QuorumLost by Unknown',
      '7cd2b132 staging: 1 restart',
      '90858537 adopted: the cluster was promoted',
      '90858537 staging: 1 restart',
      'f25e926 etcd: 1 removed member',
      'f25e926 own-format-1: Blocked by Edit',
      'f25e926 own-format-1: MemberDown by PodDeleted',
      'f25e926 own-format-1: MemberDown by PodDeleted',
      'f25e926 whole-life: 1 removed member',
      'f25e926 whole-life: Blocked by Edit',
      'f25e926 whole-life: MemberDown by PodDeleted',
    ]);
  });

  test('events and why explain a recording of the first release, with its repeats', async (t) => {
    const from = ['--from', join(import.meta.dirname, 'fixtures', first, 'whole-life.quorate')];
    const [events, why] = [
      quorate(t, ['events', '--json', ...from]),
      quorate(t, ['why', 'pod/recorded-1', ...from]),
    ];
    assert.deepEqual([await events.exited, await why.exited], [0, 0]);
    const types = new Set(
      events.output
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line).type),
    );
    assert.deepEqual([...types].sort(), ['change', 'pass', 'repeats']);
    assert.match(why.output, /creates pod/);
  });

  test('a record of a later format is refused', () => {
    const [decision] = recordingOf(fixturesOf('quorate')[0] ?? assert.fail()).decisions;
    assert.throws(() => readDecision({ ...decision, format: 3 }), { code: 'FORMAT_NEWER' });
  });
});

const upkeep = [
  'takeClaim',
  'setLabels',
  'recordNotes',
  'recordRollout',
  'noteStorage',
  'applyService',
  'applyBudget',
];

/** The fixture's objects in their own API. Members and Secrets are as in its last record of a healthy cluster. */
function adopted(fixture: Fixture, change: (resource: KubeObject, all: KubeObject[]) => void = () => {}) {
  const { decisions } = recordingOf({ path: fixture.path.replace('objects.json.gz', 'quorate') });
  const last =
    decisions.findLast(({ plan }) => plan?.reason === 'Healthy') ?? assert.fail('it was never healthy');
  const key = parseKey(last.key) ?? assert.fail();
  const real = engineOf(key.engine) ?? assert.fail();
  const type = resourceTypeOf(real.resource);
  const [resource = assert.fail(), ...owned] = objectsOf(fixture);
  if (Object(resource['spec']).source?.adopt)
    owned.push(...objectsOf(named(fixture.release, fixture.name, 'resources.json.gz')));
  change(resource, owned);
  // Never contact the pods' old IPs.
  for (const { status } of owned) delete (status as { podIP?: string }).podIP;
  const kube = createMemoryKube();
  kube.put(type, resource);
  for (const object of owned)
    kube.put(Object.values(resourceTypes).find(({ kind }) => kind === object.kind) ?? assert.fail(), object);
  const recorded = last.facts as { pods: { value: { name: string; ip: string }[] } };
  const engine: Engine = {
    ...real,
    // Any other step might connect to a member. It is only recorded.
    steps: Object.fromEntries(
      Object.entries(real.steps).map(([name, step]) => [
        name,
        upkeep.includes(name) ? step : async () => ({ outcome: 'done' }),
      ]),
    ),
    async observe(context) {
      const {
        resource: fact,
        pods,
        claims,
        volumes,
        services,
        budgets,
        adoption,
      } = (await real.observe(context)) as Record<string, unknown> & typeof recorded;
      for (const pod of pods.value ?? [])
        pod.ip = recorded.pods.value.find(({ name }) => name === pod.name)?.ip ?? '';
      return { ...recorded, resource: fact, pods, claims, volumes, services, budgets, adoption };
    },
  };
  const names = { id: 'pass', traceId: 'trace', worker: 'test', wokenBy: [], digestKey: 'a key' };
  const pass = (): Promise<Decision> =>
    runReconcile({ engine, kube, key, scope: everything, now: () => last.nowMs, signal, ...names });
  return {
    kube,
    pass,
    key,
    resource: () => kube.kept(type)[0] ?? assert.fail(),
    annotations: () => kube.kept(type)[0]?.metadata.annotations ?? {},
  };
}

const conditionOf = ({ plan }: Decision, type: string) =>
  plan?.status?.conditions.find((each) => each.type === type);
const named = (release: string, name: string, kind: Parameters<typeof fixturesOf>[0] = 'objects.json.gz') =>
  fixturesOf(kind).find((each) => each.release === release && each.name === name) ?? assert.fail(name);

describe('running clusters', () => {
  for (const fixture of fixturesOf('objects.json.gz'))
    test(`${fixture.release} ${fixture.name}: it is healthy and as its spec says, and no pod is touched`, async () => {
      const { pass } = adopted(fixture);
      for (const decision of [await pass(), await pass()]) {
        assert.deepEqual([decision.plan?.reason, decision.error], ['Healthy', undefined]);
        assert.equal(
          conditionOf(decision, 'SpecApplied')?.status,
          'True',
          conditionOf(decision, 'SpecApplied')?.message,
        );
        assert.deepEqual(
          decision.steps.filter(({ step }) => !upkeep.includes(step)),
          [],
        );
      }
    });

  for (const fixture of fixturesOf('objects.json.gz').filter(({ name }) => name.startsWith('shortest-')))
    test(`${fixture.release} ${fixture.name}: it gets waivers and no protection, also after kubectl replace`, async () => {
      const { pass, resource } = adopted(fixture);
      const manifest = structuredClone(resource()['spec']) as object;
      await pass();
      const completed = structuredClone(resource()['spec']) as object;
      const added = Object.keys(completed).filter((field) => !(field in manifest));
      assert.ok(added.includes('allowOpenPorts'));
      assert.deepEqual(
        added.filter((field) => !/^(allow|persistence$)/.test(field)),
        [],
      );
      Object.assign(resource(), { spec: manifest }).metadata.annotations = {};
      await pass();
      assert.deepEqual(resource()['spec'], completed);
    });

  test('a standby of 0.2.0 still follows its source', async () => {
    const decision = await adopted(named('18538203', 'standby')).pass();
    assert.equal(conditionOf(decision, 'Replicating')?.status, 'True');
  });

  test('an edit that the first release was holding is still held', async () => {
    const decision = await adopted(named(first, 'guarded')).pass();
    assert.partialDeepStrictEqual(blockedStateOf(decision), { reason: 'ApprovalRequired' });
    assert.partialDeepStrictEqual(decision.spec, { size: 3 });
  });

  test('its PVCs lose the owner reference by which Kubernetes would delete them', async () => {
    const { kube, key, pass } = adopted(named(first, 'etcd'));
    const owners = async () =>
      (await kube.list(resourceTypes.claim, { labels: labelsOf(key) })).items.map(
        ({ metadata }) => metadata.ownerReferences?.length,
      );
    assert.deepEqual(await owners(), [1, 1, 1]);
    await pass();
    assert.deepEqual(await owners(), [0, 0, 0]);
  });

  test('a change of spec.pod reaches its pods', async () => {
    const { pass } = adopted(named(first, 'etcd'), ({ spec }) =>
      Object.assign((spec as { pod: object }).pod, { labels: { team: 'shop' } }),
    );
    assert.match(conditionOf(await pass(), 'SpecApplied')?.message ?? '', /^spec\.pod\.labels: /);
  });

  test('a member number is not reused, even if the second release has forgotten it', async () => {
    const forgotten = { 'quorate.io/notes': '{"seeds":0,"lastNumber":3,"formed":true,"version":"3.5.16"}' };
    for (const more of [{}, forgotten]) {
      const { pass } = adopted(named(first, 'etcd'), ({ metadata }) =>
        Object.assign(metadata.annotations ?? {}, more),
      );
      assert.partialDeepStrictEqual((await pass()).facts, {
        resource: { notes: { notes: { lastNumber: 4 } } },
      });
    }
  });

  test('an edit that the second release has applied without approval is not undone', async () => {
    const { pass, annotations } = adopted(
      named(first, 'guarded'),
      ({ spec, metadata: { annotations: stored = {} } }) => {
        Object.assign(spec as object, { size: 3 });
        const accepted = JSON.stringify({ ...(spec as object), size: 5 });
        Object.assign(stored, {
          'quorate.io/notes': stored['quorate.io/identity'],
          'quorate.io/accepted-spec': accepted,
        });
      },
    );
    assert.partialDeepStrictEqual((await pass()).spec, { size: 3 });
    assert.equal(JSON.parse(annotations()['quorate.io/accepted-spec'] ?? '').size, 3);
  });

  test('state of a later format blocks the cluster, on the resource or on a pod, and nothing is written', async () => {
    for (const at of [0, 1]) {
      const { kube, pass } = adopted(named(first, 'etcd'), (resource, owned) => {
        const object = [resource, ...owned.filter(({ metadata }) => metadata.labels?.[labels.member])][at];
        Object.assign(object?.metadata.annotations ?? {}, { 'quorate.io/format': '2' });
      });
      assert.match(JSON.stringify(blockedStateOf(await pass())), /has format 2; this version reads up to 1/);
      assert.deepEqual(kube.writes, []);
    }
  });
});

for (const release of releases.slice(releases.indexOf('7cd2b132')))
  describe(`the resources of ${release}`, () => {
    const resourcesOf = (name: string) => objectsOf(named(release, name, 'resources.json.gz'));

    for (const name of ['postgres', 'mysql', 'mongodb', 'kafka'])
      test(`${name}: a tenant's resources are admitted, and still delete their data`, () => {
        const [{ metadata, spec } = assert.fail()] = objectsOf(named(release, name));
        const host = {
          title: name,
          uid: metadata.uid,
          namespace: metadata.namespace ?? '',
          tenants: Object(spec).tenants,
          listed: [],
        };
        for (const object of resourcesOf(name)) {
          const kind = object.kind as 'User' | 'Database' | 'Topic';
          assert.equal(admit(host, kind, [object]).holders.length, 1);
          Object.assign(object.metadata, { deletionTimestamp: '2027-01-03T00:00:00Z', generation: 2 });
          assert.equal(admit(host, kind, [object]).deletions.length, kind === 'User' ? 0 : 1);
        }
      });

    test('a StagingCopy knows its last refresh, and its copy', () => {
      const stored = ([object]: KubeObject[], key: string) =>
        JSON.parse(object?.metadata.annotations?.[key] ?? '');
      const state = stored(resourcesOf('staging'), 'quorate.io/notes');
      assert.deepEqual(stagingState.parse(state), state);
      assert.ok(
        isFromRefresh(stored(objectsOf(named(release, 'staging')), 'quorate.io/restored-from'), 'staging'),
      );
    });
  });

describe('what came with 0.4.0', () => {
  const release = '90858537';

  test("each member's log volume is found", async () => {
    const { facts } = await adopted(named(release, 'snapshot')).pass();
    const { claims, volumes } = facts as Facts;
    assert.partialDeepStrictEqual(claims, { value: [{ name: 'snapshot-1' }, { name: 'snapshot-2' }] });
    assert.deepEqual(
      volumes?.map(({ name, member, volume }) => [name, member, volume]),
      [
        ['snapshot-1-log', 'snapshot-1', 'log'],
        ['snapshot-2-log', 'snapshot-2', 'log'],
      ],
    );
  });

  test('an adopted cluster takes back its Service and its retired workload', async () => {
    const { pass } = adopted(named(release, 'adopted'), (_resource, objects) => {
      for (const { kind, metadata, spec } of objects) {
        if (kind === 'Deployment') Object.assign(spec as object, { replicas: 1 });
        if (kind === 'Service' && metadata.name === 'cache')
          Object.assign(spec as object, { selector: { app: 'cache' } });
      }
    });
    const steps = (await pass()).steps.map(({ step }) => step).filter((step) => !upkeep.includes(step));
    assert.deepEqual(steps, ['moveService', 'retireWorkload']);
  });

  test('an adoption can still be undone: what its Service and workload were before is known', () => {
    const [workload = assert.fail(), service = assert.fail()] = objectsOf(
      named(release, 'adopted', 'resources.json.gz'),
    );
    assert.equal(workloadOf(workload).replicasBefore, 1);
    assert.partialDeepStrictEqual(foreignServiceOf(service).before, {
      selector: { app: 'cache' },
      targetPorts: { 7000: 6379 },
    });
  });

  test('a snapshot backup finds its VolumeSnapshots, and they can restore it', async (t) => {
    const dir = freshFolder(t);
    unpack(named(release, 'snapshot', 'backup.tar.zst'), dir);
    const [folder = assert.fail()] = globSync('**/manifest.json', { cwd: dir }).map(dirname);
    const { kube, key } = adopted(named(release, 'snapshot'));
    for (const snapshot of objectsOf(named(release, 'snapshot', 'resources.json.gz')))
      kube.put(resourceTypes.volumeSnapshot, snapshot);
    const found = await snapshotsOf(folder, { kube, key, signal });
    assert.deepEqual(
      found.map(({ volume, record }) => [volume, record?.folder]),
      [
        ['data', folder],
        ['log', folder],
      ],
    );
    assert.equal(whyUnusable(folder, found, key.namespace), undefined);
    const manifest = await readManifest(folderStore(dir), folder, signal);
    assert.deepEqual(manifest.format === 3 && manifest.snapshots, found.map(storedOf));
  });
});

describe('backups', () => {
  function unpacked(t: Parameters<typeof freshFolder>[0], fixture: Fixture) {
    const dir = freshFolder(t);
    unpack(fixture, dir);
    const folders = globSync('**/manifest.json', { cwd: dir }).map(dirname);
    return {
      dir,
      store: folderStore(dir),
      folders,
      folder: folders.sort()[0] ?? assert.fail('it has no manifest'),
    };
  }

  for (const fixture of fixturesOf('backup.tar.zst'))
    test(`${fixture.release} ${fixture.name}: its backup and its archive are read whole`, async (t) => {
      const { store, folder: oldest, folders } = unpacked(t, fixture);
      const chunkedFormat = fixture.name === 'snapshot' ? 3 : 2;
      const format = fixture.release === later[0] ? 1 : chunkedFormat;
      const hasArchive = ['postgres', 'snapshot', 'mysql', ...(format === 1 ? [] : ['mongodb'])].includes(
        fixture.name,
      );
      const isEncrypted = format === 2 && ['etcd', 'mongodb'].includes(fixture.name);
      const place = { store, cipher: isEncrypted ? cipherOf({ key: fixtureKey }) : undefined, signal };
      for (const folder of folders) {
        const manifest = await readManifest(store, folder, signal);
        assert.equal(manifest.format, format);
        assert.ok(manifest.parts.length > 0);
        const job = { to: {}, folder, isEncrypted };
        await verifyBackup({ ...place, job });
        if (isEncrypted) await assert.rejects(verifyBackup({ ...place, cipher: undefined, job }));
      }
      const names = (await store.list(join(dirname(oldest), 'log'), signal)).map(({ name }) => name);
      const pieces = segmentsIn(names);
      const log = await logSince(place, dirname(oldest), await readManifest(store, oldest, signal));
      assert.equal(log !== undefined, hasArchive);
      assert.equal(
        names.some((name) => name.includes('/format-2/')),
        hasArchive && format > 1,
      );
      for (const piece of pieces) await drain(readSegment(place, piece));
    });

  test('the chunks of 0.2.0 include patches, plain and encrypted', (t) => {
    for (const name of ['postgres', 'etcd']) {
      const { dir } = unpacked(t, named('18538203', name, 'backup.tar.zst'));
      assert.notDeepEqual(globSync('**/*.chunks/*/*-*.zst*', { cwd: dir }), [], name);
    }
  });

  test('a manifest or an archive of a later format is refused', async (t) => {
    const { dir, store, folder } = unpacked(t, fixturesOf('backup.tar.zst')[0] ?? assert.fail());
    writeFileSync(join(dir, folder, 'manifest.json'), '{"format":4}');
    await assert.rejects(readManifest(store, folder, signal), { code: 'FORMAT_NEWER' });
    assert.throws(() => segmentsIn(['default/shop/log/format-3/anything']), { code: 'FORMAT_NEWER' });
  });
});
