import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine } from '../../../libs/engine/contract.ts';
import { forecast } from '../../../libs/engine/forecast.ts';
import { engineOf } from '../../../libs/engines/index.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { createMemoryKube } from '../../../libs/kube/memory-kube.ts';
import { byNeed, gonePicture, needOf } from './picture.ts';

/** The facts of a new cluster of three that has come to rest in a simulated world. */
async function factsAtRest(engine: Engine, asked: object): Promise<unknown> {
  const { name } = engine;
  const { group, version, kind } = engine.resource;
  const [kube, key] = [createMemoryKube(), { engine: name, namespace: 'default', name: 'db' }];
  const written = {
    apiVersion: `${group}/${version}`,
    kind,
    metadata: { name: 'db', namespace: 'default' },
    spec: asked,
  };
  const resource = await kube.create(resourceTypeOf(engine.resource), written);
  let facts = await engine.observe({ key, kube, resource, signal: new AbortController().signal });
  const observed = {
    spec: engine.resource.spec.parse(asked),
    resource,
    facts,
    objects: [],
    nowMs: Date.now(),
  };
  const margin = (present: unknown) => {
    facts = present;
    return undefined;
  };
  assert.equal((await forecast({ ...engine, margin }, observed))?.end, 'rests');
  return facts;
}

const databases: [name: string, spec: object, lag: string | undefined][] = [
  ['etcd', { size: 3 }, 'in step'],
  ['mysql', { members: 3 }, 'in step'],
  ['mongodb', {}, 'in step'],
  ['kafka', {}, 'in step'],
  ['redis', { shards: 1, replicas: 2 }, undefined],
  ['zookeeper', {}, undefined],
  ['nats', {}, undefined],
];

for (const [name, spec, lag] of databases) {
  test(`${name}: at rest two members follow the one that leads`, async () => {
    const engine = engineOf(name) ?? assert.fail(name);
    const facts = await factsAtRest(engine, spec);
    const [roles = {}, ties = {}] = [engine.roles?.(facts), engine.ties?.(facts)];
    const head =
      Object.keys(roles).find((member) => ['leader', 'primary'].includes(roles[member] ?? '')) ??
      assert.fail();
    assert.equal(ties[head]?.follows, undefined);
    const others = Object.entries(ties).flatMap(([member, tie]) =>
      member === head ? [] : [[tie.follows, tie.lag]],
    );
    assert.deepEqual(others, [
      [head, lag],
      [head, lag],
    ]);
  });
}

test('postgres: a replica follows whom it names, and is cut off while it does not hear that one', () => {
  const said = (follows: string | null, isLinked: boolean) => ({
    ok: true,
    value: { isPrimary: follows === null, follows, isLinked },
  });
  const members = {
    a: said(null, false),
    b: said('a', true),
    c: said('a', false),
    d: { ok: false, error: 'silent' },
  };
  assert.deepEqual(engineOf('postgres')?.ties?.({ members }), {
    ...{ a: {}, b: { follows: 'a', lag: undefined } },
    ...{ c: { follows: 'a', lag: 'cut off' }, d: {} },
  });
});

test('who needs a person most is first, and of two alike the one with fewer to spare', () => {
  const pictureWith = (serving: number, phase: string, holding: Record<string, string>) => {
    const conditions = Object.entries(holding).map(([type, status]) => ({ type, status }));
    const need = needOf({
      apiVersion: 'v1',
      kind: 'Any',
      metadata: { name: 'db' },
      status: { phase, conditions },
    });
    return { ...gonePicture, need, margin: { serving, of: 5, needed: 3, away: [] } };
  };
  const pictures = [
    pictureWith(2, 'Failed', { Available: 'False', Recovering: 'True' }),
    pictureWith(5, 'Running', { Available: 'True', Blocked: 'True' }),
    pictureWith(3, 'Running', { Available: 'True', Recovering: 'True' }),
    pictureWith(5, 'Running', { Available: 'True', RestoreProven: 'False' }),
    pictureWith(0, 'Creating', { Available: 'False' }),
    pictureWith(5, 'Running', { Available: 'True', Scaling: 'False' }),
  ];
  assert.deepEqual(
    pictures
      .toReversed()
      .sort(byNeed)
      .map(({ need }) => need.word),
    ['Not serving', 'Blocked', 'Recovering', 'Backup at risk', 'Creating', 'Healthy'],
  );
});
