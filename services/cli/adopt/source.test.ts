import assert from 'node:assert/strict';
import { test } from 'node:test';
import { databases } from '../../../libs/engines/index.ts';
import { createMemoryKube } from '../../../libs/kube/memory-kube.ts';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { dataOf } from '../../../libs/members/auth/password.ts';
import { readContainer } from './container.ts';
import { type Place, parseReference } from './place.ts';
import { reachSource, type Source } from './source.ts';
import { surroundingsOf } from './surroundings.ts';

function placeWith(...objects: [kind: string, name: string, fields: object, metadata?: object][]) {
  const kube = createMemoryKube();
  const put = objects.map(([kind, name, fields, metadata]) =>
    kube.put(Object.values(resourceTypes).find((type) => type.kind === kind) ?? assert.fail(), {
      ...{ apiVersion: 'v1', kind, ...fields },
      metadata: { namespace: 'shop', name, ...metadata },
    }),
  );
  return {
    place: { kube, namespace: 'shop', signal: new AbortController().signal } as unknown as Place,
    put,
  };
}

const labels = { app: 'shop', tier: 'db', 'statefulset.kubernetes.io/pod-name': 'db-0' };

const running = (image: string) =>
  [
    ['StatefulSet', 'db', { spec: { selector: { matchLabels: { tier: 'db' } } } }, { uid: 'db' }],
    [
      'Pod',
      'db-0',
      { spec: { containers: [{ image }] }, status: { phase: 'Running' } },
      { labels, ownerReferences: [{ uid: 'db' }] },
    ],
  ] satisfies Parameters<typeof placeWith>;

test('a workload is named as for kubectl', () => {
  assert.deepEqual(['sts/a', 'StatefulSet.apps/a', 'deploy/a'].map(parseReference), [
    'statefulset/a',
    'statefulset/a',
    'deployment/a',
  ]);
  for (const text of ['a', 'pod/a', 'sts/', 'sts/a/b'])
    assert.throws(() => parseReference(text), /use statefulset\/NAME/);
});

test('every other database is refused with its page, and an unknown image with the option', async () => {
  const refusalOf = (image: string) =>
    reachSource(placeWith(...running(image)).place, 'statefulset/db', undefined).then(
      () => assert.fail('it is reached'),
      String,
    );
  for (const { name, copying } of databases)
    if (!(await copying?.source?.())?.adoption)
      assert.match(await refusalOf(`example/bitnami/${name}:1@sha256:00`), RegExp(`docs/engines/${name}.md`));
  assert.match(await refusalOf('example/own:1'), /--engine/);
});

test('variables and files are read as the kubelet and an entrypoint do', async () => {
  const { place } = placeWith(
    ['Secret', 'login', { data: dataOf({ plain: 'a', line: 'b\n', PASSWORD: 'c' }) }],
    ['ConfigMap', 'settings', { data: { 'db.conf': 'd' } }],
  );
  const volumes = [
    {
      name: 'login',
      projected: {
        sources: [
          {
            secret: {
              name: 'login',
              items: [
                { key: 'plain', path: 'in/here' },
                { key: 'line', path: 'line' },
              ],
            },
          },
        ],
      },
    },
    { name: 'settings', configMap: { name: 'settings' } },
  ];
  const { variable, file, words } = await readContainer(
    place,
    { spec: { volumes } } as unknown as KubeObject,
    {
      ...{ name: 'db', image: 'db', args: ['$(DB_PASSWORD)', '$$(DB_PASSWORD)', '$(NONE)'] },
      envFrom: [{ prefix: 'DB_', secretRef: { name: 'login' } }, { secretRef: { name: 'missing' } }],
      env: [
        { name: 'A_FILE', value: '/run//in/here' },
        { name: 'B_FILE', value: '/run/line' },
        { name: 'EMPTY' },
      ],
      volumeMounts: [
        { name: 'login', mountPath: '/run/' },
        { name: 'settings', mountPath: '/etc/own.conf', subPath: 'db.conf' },
      ],
    },
  );
  assert.deepEqual(
    await Promise.all([...['A', 'B', 'DB_PASSWORD', 'EMPTY', 'NONE'].map(variable), file('/etc/own.conf')]),
    [
      { text: 'a', secret: { name: 'login', key: 'plain' } },
      { text: 'b' },
      { text: 'c', secret: { name: 'login', key: 'PASSWORD' } },
      { text: '' },
      undefined,
      { text: 'd' },
    ],
  );
  assert.deepEqual(words, ['c', '$(DB_PASSWORD)', '$(NONE)']);
});

test('a Service is taken only if it leads to the database, and refused if it leads to other pods too', async () => {
  const service = (name: string, selector: object, port: number) =>
    ['Service', name, { spec: { selector, ports: [{ port }] } }] as [string, string, object];
  const { place, put } = placeWith(
    ...running('db'),
    ['Pod', 'web', {}, { labels: { app: 'shop' } }],
    ...[
      service('own', { tier: 'db' }, 1234),
      service('metrics', { tier: 'db' }, 9000),
      service('wide', { app: 'shop' }, 1234),
    ],
    ...[service('none', {}, 1234), service('new-old', { tier: 'db' }, 1234)],
  );
  const source = {
    workload: put[0],
    pod: put[1],
    port: 1234,
    container: { image: 'db', secrets: [] },
  } as unknown as Source;
  const { services, problems, lost } = await surroundingsOf(place, source, 'new');
  assert.deepEqual(
    services.map(({ metadata }) => metadata.name),
    ['own', 'wide'],
  );
  assert.match(problems.join(), /also select other pods.*: service\/wide$/);
  assert.match(lost.join(), /has no PVC/);
});
