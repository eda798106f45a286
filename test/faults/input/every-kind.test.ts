import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { engines } from '../../../libs/engines/index.ts';
import { reconciled } from '../../../libs/engines/testing/reconciled.ts';
import { allSimulated, type Simulated, simulated } from '../../../libs/engines/testing/simulated.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { createMemoryKube } from '../../../libs/kube/memory-kube.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import type { TenantKind } from '../../../libs/members/spec/tenants.ts';
import { typeOf } from '../../../libs/members/tenants/resources.ts';
import { blockedStateOf } from '../../../libs/reconciler/blocked-status.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import { runReconcile } from '../../../libs/reconciler/reconcile.ts';
import { everything } from '../../../libs/reconciler/scope.ts';
import { caseMaker, describeCase } from './cases.ts';
import { readDefinitions } from './definition.ts';
import { edited, write } from './edit.ts';

/**
 * The bad input of input.test.ts for every kind, in the simulator, with no API server to reject it first. No reconcile
 * may fail with an unclassified error. An invalid spec blocks its resource, and nothing is written for it.
 */

const seed = Number(process.env['FAULTS_SEED'] ?? 1);
const only = process.env['FAULTS_CASE'];
const numbers = only ? [Number(only)] : [...Array(Number(process.env['FAULTS_CASES'] ?? 60)).keys()];

const to = { claim: { name: 'backups' } };
const s3 = {
  bucket: 'backups',
  endpoint: 'http://127.0.0.1:1',
  region: 'r',
  credentialsSecret: { name: 's' },
};
const mysqlBackup = {
  cluster: { name: 'db' },
  executor: { mysqldump: { databases: [{ name: 'a' }] } },
  storageProvider: { s3 },
};

/** A valid spec for each non-database kind. */
const requests: Record<string, object> = {
  'Backup.quorate.io': { cluster: { kind: 'Postgres', name: 'db' }, to },
  'Restore.quorate.io': { from: { kind: 'Postgres', location: 'a', to }, cluster: { name: 'db', spec: {} } },
  'Preset.quorate.io': { kind: 'Postgres', values: { members: 1 } },
  'Upgrade.quorate.io': { kind: 'Postgres', to: '17.12' },
  'StagingCopy.quorate.io': { of: { kind: 'Postgres', name: 'db' }, mask: 'TRUNCATE a', schedule: '@daily' },
  'EtcdBackup.etcd.database.coreos.com': {
    etcdEndpoints: ['http://db:2379'],
    storageType: 'S3',
    s3: { path: 'backups/c', awsSecret: 's' },
  },
  'EtcdRestore.etcd.database.coreos.com': {
    etcdCluster: { name: 'example' },
    backupStorageType: 'S3',
    s3: { path: 'backups/c', awsSecret: 's' },
  },
  'Backup.mysql.oracle.com': mysqlBackup,
  'BackupSchedule.mysql.oracle.com': { schedule: '@daily', backupTemplate: mysqlBackup },
  'Restore.mysql.oracle.com': { cluster: { name: 'db' }, backup: { name: 'b' } },
};

async function standOf(real: Engine) {
  const name = allSimulated.find((each) => each === real.name);
  if (name) {
    const cluster = simulated(name);
    await cluster.settle();
    return { engine: cluster.engine, kube: cluster.node.kube, now: cluster.node.nowMs };
  }
  const { group, version, kind } = real.resource;
  const kube = createMemoryKube();
  const spec = requests[`${kind}.${group}`] ?? assert.fail(`there is no spec of ${kind}.${group}`);
  const metadata = { namespace: 'default', name: 'example' };
  kube.put(resourceTypeOf(real.resource), { apiVersion: `${group}/${version}`, kind, metadata, spec });
  return { engine: real, kube, now: () => 0 };
}

/** The kinds that their cluster reconciles. */
const related: Record<string, [Simulated, spec: object]> = {
  User: ['postgres', { grants: [{ database: 'app', access: 'read' }], rotation: '1' }],
  Database: ['mysql', { owner: 'root', deletionPolicy: 'Delete' }],
  Topic: ['kafka', { partitions: 2, config: { 'retention.ms': 1 } }],
};

for (const definition of readDefinitions()) {
  const [name, own] = related[definition.kind] ?? [];
  if (!name) continue;
  test(`${definition.kind}: ${numbers.length} bad or odd specs leave their cluster Ready, seed ${seed}`, async () => {
    const cluster = await reconciled(name);
    const { kube } = cluster.node;
    const type = typeOf(definition.kind as TenantKind);
    const valid = { cluster: { kind: cluster.engine.resource.kind, name: 'example' }, ...own };
    for (const given of await Promise.all(numbers.map(caseMaker(definition, valid, seed)))) {
      const metadata = { namespace: 'default', name: `case-${given.number}`, generation: 1 };
      const resource = { apiVersion: 'quorate.io/v1alpha1', kind: type.kind, metadata, spec: valid };
      const edits = given.edits.filter(({ path }) => path[0] === 'spec' && path.length > 1);
      const { spec } = JSON.parse(write(edits.reduce(edited, resource)));
      const put = kube.put(type, { ...resource, spec });
      await cluster.rest();
      const again = describeCase(given);
      assert.deepEqual(
        cluster.decisions.splice(0).flatMap(({ error }) => error ?? []),
        [],
        again,
      );
      assert.match(cluster.condition('Ready'), /^True/, again);
      if (isDeepStrictEqual(spec.cluster, valid.cluster)) assert.ok(kube.kept(type)[0]?.['status'], again);
      kube.remove(type, put);
    }
  });
}

for (const definition of readDefinitions().filter(({ kind }) => !(kind in related)))
  test(`${definition.kind}.${definition.group}: ${numbers.length} bad or odd specs, seed ${seed}`, async () => {
    const real = engines.find(({ resource }) => resource.plural === definition.plural) ?? assert.fail();
    const { engine, kube, now } = await standOf(real);
    const types = [resourceTypeOf(engine.resource), ...Object.values(resourceTypes)];
    const objects = structuredClone(types.map((type) => kube.kept(type)));
    const [[resource = assert.fail()] = []] = objects;
    assert.equal(engine.resource.spec.safeParse(resource['spec']).error, undefined);
    const make = caseMaker(definition, resource['spec'] as object, seed);
    const key = { engine: engine.name, namespace: 'default', name: 'example' };
    const names = { id: 'pass', traceId: 'trace', worker: 'test', wokenBy: [], digestKey: 'a key' };
    let refused = 0;
    for (const given of await Promise.all(numbers.map(make))) {
      const edits = given.edits.filter(({ path }) => path[0] === 'spec' && path.length > 1);
      const { spec } = JSON.parse(write(edits.reduce(edited, resource)));
      for (const [index, type] of types.entries()) {
        for (const object of kube.kept(type)) kube.remove(type, object);
        for (const object of objects[index] ?? [])
          kube.put(type, { ...structuredClone(object), ...(index === 0 && { spec }) });
      }
      const decision = await runReconcile({
        engine,
        kube,
        key,
        scope: everything,
        now,
        signal: new AbortController().signal,
        ...names,
      });
      const again = `${describeCase(given)}\nagain with: FAULTS_SEED=${seed} FAULTS_CASE=${given.number} npx node --test test/faults/input/every-kind.test.ts`;
      assert.notEqual(decision.error?.code, 'UNEXPECTED', `${decision.error?.message}: ${again}`);
      if (decision.error?.code !== 'SPEC_UNFIT' && engine.resource.spec.safeParse(spec).success) continue;
      refused++;
      assert.match(JSON.stringify(blockedStateOf(decision)), /"evidence":".*spec/, again);
      assert.deepEqual(decision.steps, [], again);
    }
    assert.ok(only || refused > 0);
  });
