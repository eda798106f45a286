import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { restrictedContainer } from '../../../libs/members/objects/security.ts';
import { agentImage } from '../bench/agent.ts';
import { chosenLifecycles, inGate } from '../lifecycles/all.ts';
import { cpuShare } from '../lifecycles/cpu-share.ts';
import type { RunningCluster } from '../lifecycles/running-cluster.ts';
import { smokeTest } from '../lifecycles/smoke.ts';
import { enforceRestricted, openStage } from '../stage.ts';
import { registerWebhook, removeWebhook, serveWebhook } from './webhook.ts';

/**
 * The smoke test in a namespace that assigns uids as OpenShift does, injects a sidecar as a mesh does, and has a quota on
 * limits. `LIFE` chooses other engines than PostgreSQL.
 */

const seen = await openStage();
const { stage } = seen;
const uid = 1_000_680_000;

const sidecar = {
  name: 'mesh',
  image: agentImage,
  command: ['sh', '-c', 'trap exit TERM; sleep infinity & wait'],
  securityContext: restrictedContainer,
  resources: { requests: cpuShare, limits: { cpu: '100m', memory: '32Mi' } },
};

/** The sidecar goes first, as Istio's does when it holds the application back. */
const review = `({ spec: { securityContext = {}, containers, initContainers = [] } }) => {
  const contexts = [securityContext, ...[...containers, ...initContainers].map((each) => each.securityContext ?? {})];
  if (contexts.some((each) => 'runAsUser' in each || 'fsGroup' in each))
    return { allowed: false, status: { code: 403, message: 'unable to validate against any security context constraint' } };
  const patch = [
    { op: 'add', path: '/spec/securityContext', value: { ...securityContext, runAsUser: ${uid}, fsGroup: ${uid} } },
    { op: 'add', path: '/spec/containers/0', value: ${JSON.stringify(sidecar)} },
  ];
  return { allowed: true, patchType: 'JSONPatch', patch: Buffer.from(JSON.stringify(patch)).toString('base64') };
}`;

await enforceRestricted(stage);
await registerWebhook(stage, 'Mutating', await serveWebhook(stage, review));
await stage.apply({
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'limits' },
  spec: { hard: { 'limits.cpu': '100', 'limits.memory': '100Gi', 'requests.cpu': '100' } },
});

const pod = { resources: { requests: { ...cpuShare, memory: '64Mi' }, limits: { cpu: '2', memory: '1Gi' } } };

const check = {
  title: 'it runs as the assigned uid, beside the sidecar',
  async run({ pods, lifecycle }: RunningCluster) {
    const [member = assert.fail('it has no pod')] = pods();
    assert.partialDeepStrictEqual(member['spec'], {
      containers: [{ name: 'mesh' }, { name: lifecycle.engine }],
    });
    assert.deepEqual(JSON.stringify(member['spec']).match(/"runAsUser":\d+/g), [`"runAsUser":${uid}`]);
  },
};

describe('in a locked-down namespace', { concurrency: 3 }, () => {
  after(() => removeWebhook(stage, 'Mutating'));
  for (const [name, lifecycle] of chosenLifecycles((process.env['LIFE'] ?? 'postgres').split(','))) {
    const gated = inGate(lifecycle);
    smokeTest(seen, name, { ...gated, spec: mergePatch(gated.spec, { pod }) as object }, check);
  }
});
