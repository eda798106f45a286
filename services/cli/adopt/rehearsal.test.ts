import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { carriedPolicy } from '../../../libs/members/adoption/routes.ts';
import { AdoptionScene, oldSelector } from '../../../libs/members/testing/adoption.ts';
import { cluster } from '../../../libs/members/testing/rules.ts';
import type { Place } from './place.ts';
import { type Rehearsal, rehearse } from './rehearsal.ts';
import type { Source } from './source.ts';

const { namespace } = cluster;
const source = { engine: { name: 'db' }, adoption: { port: 1234, companion: { port: 82 } } } as Source;

function rehearsed({ kube }: AdoptionScene, more: object = {}): Promise<Rehearsal> {
  const adopt = { workloads: ['statefulset/old'], services: ['old', 'old-hl'] };
  const place = { kube, namespace, signal: new AbortController().signal } as unknown as Place;
  return rehearse(place, source, 'example', { source: { host: 'stays', adopt }, ...more });
}

const namesOf = ({ openings }: Rehearsal): string[] => openings.map(({ policy }) => policy.metadata.name);
const pods = (matchLabels: object) => ({ podSelector: { matchLabels } });
const egress = (...rules: object[]) => ({ ...pods({ app: 'web' }), policyTypes: ['Egress'], egress: rules });
const ingress = (...rules: object[]) => ({ ...pods(oldSelector), ingress: rules });
const expression = (key: string, operator: string, ...values: string[]) => ({
  podSelector: { matchExpressions: [{ key, operator, values }] },
});
const block = (cidr: string, ...except: string[]) => ({ ipBlock: { cidr, except } });
const [ofClient, ofSource] = [['first-to-example'], ['example-to-statefulset-old']];

/** The policies of the namespace, and those that the manifest must add. */
const cases: Record<string, [policies: object[], added: string[]]> = {
  'egress by label': [[egress({ to: [pods(oldSelector)] })], ofClient],
  'egress by expression': [[egress({ to: [expression('app', 'In', 'old', 'older')] })], ofClient],
  'egress to a replica only': [
    [egress({ to: [pods({ 'statefulset.kubernetes.io/pod-name': 'old-1' })] })],
    ofClient,
  ],
  "egress to the source's named port": [[egress({ ports: [{ port: 'db' }] })], ofClient],
  "egress to the source's IP": [[egress({ to: [block('10.0.0.1/32')] })], ofClient],
  'egress to the pod network': [[egress({ to: [block('10.0.0.0/8')] })], []],
  'egress to the internet': [[egress({ to: [block('0.0.0.0/0', '10.0.0.0/8'), block('::/0')] })], []],
  'egress to a range of ports': [[egress({ ports: [{ port: 1000, endPort: 2000 }] })], []],
  'egress to the namespace': [[egress({ to: [{ podSelector: {} }] })], []],
  'egress to another port of the source': [[egress({ to: [pods(oldSelector)], ports: [{ port: 81 }] })], []],
  'egress that a wider policy allows': [
    [
      egress({ to: [pods(oldSelector)] }),
      { ...egress({ ports: [{ port: 1234 }] }), ...expression('app', 'Exists') },
    ],
    [],
  ],
  'egress that only some of the clients have': [
    [egress({ to: [pods(oldSelector)] }), { ...egress({}), ...pods({ app: 'web', tier: 'api' }) }],
    ofClient,
  ],
  "egress of the source's replicas": [[{ ...egress({ to: [pods(oldSelector)] }), ...pods(oldSelector) }], []],
  'ingress from anyone': [[ingress({ ports: [{ port: 'db' }] })], []],
  'ingress from labelled clients': [
    [ingress({ from: [pods({ client: 'true' }), pods(oldSelector)] })],
    ofSource,
  ],
  'ingress from another namespace': [
    [ingress({ from: [{ namespaceSelector: { matchLabels: { team: 'web' } } }] })],
    ofSource,
  ],
  'default-deny': [
    [
      { podSelector: {}, policyTypes: ['Ingress', 'Egress'] },
      egress({ to: [pods(oldSelector)] }),
      ingress({ from: [pods({ app: 'web' })] }),
    ],
    [
      'second-to-example',
      ...ofSource,
      'example-members-egress',
      'example-source-egress',
      'example-source-ingress',
    ],
  ],
};

for (const [title, [policies, added]] of Object.entries(cases))
  test(`NetworkPolicies, ${title}: the manifest opens every missing route`, async () => {
    const scene = new AdoptionScene();
    scene.kube.put(resourceTypes.namespace, {
      metadata: { name: namespace, labels: { team: 'data' } },
    } as unknown as KubeObject);
    for (const [index, spec] of policies.entries())
      scene.addPolicy(['first', 'second', 'third'][index] ?? '', spec);
    const networkPolicy = carriedPolicy((await rehearsed(scene)).network);
    const found = await rehearsed(scene, { networkPolicy });
    assert.deepEqual([found.problems, namesOf(found)], [[], added]);
    for (const { policy } of found.openings) scene.kube.put(resourceTypes.networkPolicy, policy);
    const again = await rehearsed(scene, { networkPolicy });
    assert.deepEqual([again.problems, namesOf(again), carriedPolicy(again.network)], [[], [], networkPolicy]);
  });

test('the members admit the clients that the source admits, and a narrower spec is refused with the right one', async () => {
  const scene = new AdoptionScene();
  const clients = [pods({ client: 'true' }), block('192.0.2.0/24')];
  scene.addPolicy(
    'old',
    ingress(
      { from: [...clients, pods(oldSelector)] },
      { from: [pods({ app: 'scraper' })], ports: [{ port: 81 }] },
    ),
  );
  assert.deepEqual(carriedPolicy((await rehearsed(scene)).network), { clients });
  const [problem = ''] = (await rehearsed(scene, { networkPolicy: { clients: clients.slice(1) } })).problems;
  const [, remedy = ''] = /set spec.networkPolicy to (\{.*\})/.exec(problem) ?? [];
  assert.deepEqual((await rehearsed(scene, { networkPolicy: JSON.parse(remedy) })).problems, []);
});

test("no policy is written into another namespace, and one that selects other namespaces doesn't count", async () => {
  const scene = new AdoptionScene();
  scene.kube.put(resourceTypes.namespace, {
    metadata: { name: namespace, labels: { team: 'data' } },
  } as unknown as KubeObject);
  for (const team of ['data', 'other'])
    scene.addPolicy(
      team,
      egress({ to: [{ ...pods(oldSelector), namespaceSelector: { matchLabels: { team } } }] }),
      { namespace: 'front' },
    );
  const found = await rehearsed(scene);
  assert.deepEqual([namesOf(found), found.problems.length], [[], 1]);
  assert.match(
    found.problems.join(),
    /^networkpolicy\/data in namespace front lets its pods reach the source/,
  );
});

test('the dry run finds what the operator refuses of Services', async () => {
  const scene = new AdoptionScene();
  scene.edit(resourceTypes.service, 'old', {
    spec: { selector: { app: null, 'app.kubernetes.io/name': 'db' } },
  });
  assert.match((await rehearsed(scene)).problems.join(), /^service\/old also selects the cluster's own pods/);
  const adopt = { workloads: ['statefulset/old'], services: ['old-hl', 'none'] };
  scene.edit(resourceTypes.service, 'old-hl', { spec: { ports: [{ port: 7000 }] } });
  const { problems } = await rehearsed(scene, { source: { host: 'other', port: 7000, adopt } });
  assert.match(
    problems.join('\n'),
    /old-hl is headless.*\nservice\/none does not exist\nspec.source.host other is no Service/,
  );
});

test('the routes of a source with a companion need that port too', async () => {
  const scene = new AdoptionScene();
  const containers = [1234, 82].map((containerPort) => ({ ports: [{ containerPort }] }));
  scene.edit(resourceTypes.statefulSet, 'old', { spec: { template: { spec: { containers } } } });
  const ofDatabase = { ports: [{ port: 1234 }] };
  scene.addPolicy('first', egress(ofDatabase));
  scene.addPolicy('second', ingress(ofDatabase));
  const found = await rehearsed(scene);
  assert.deepEqual(namesOf(found), [...ofClient, ...ofSource]);
  for (const { policy, problem } of found.openings) {
    assert.match(problem, /ports 1234 and 82/);
    scene.addPolicy(policy.metadata.name, policy['spec'] as object);
  }
  assert.deepEqual(namesOf(await rehearsed(scene)), []);
});
