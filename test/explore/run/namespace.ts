import { restrictedContainer } from '../../../libs/members/objects/security.ts';
import { agentImage } from '../../e2e/bench/agent.ts';
import { cpuShare } from '../../e2e/lifecycles/cpu-share.ts';
import { registerWebhook, removeWebhook, serveWebhook } from '../../e2e/real/webhook.ts';
import { enforceRestricted, type Stage } from '../../e2e/stage.ts';

/** As OpenShift assigns it. */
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

/** See `namespace` in history.ts. */
export async function restrict(
  stage: Stage,
  level: 'restricted' | 'locked-down',
  cleanup: AsyncDisposableStack,
): Promise<void> {
  await enforceRestricted(stage);
  if (level === 'restricted') return;
  cleanup.defer(async () => void (await removeWebhook(stage, 'Mutating')));
  await registerWebhook(stage, 'Mutating', await serveWebhook(stage, review));
  await stage.apply({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'limits' },
    spec: { hard: { 'limits.cpu': '100', 'limits.memory': '100Gi', 'requests.cpu': '100' } },
  });
}
