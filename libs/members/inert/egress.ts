import { labels } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import type { Template } from '../rules.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';

/**
 * The members of an inert copy reach only each other. A NetworkPolicy cannot name an object store, so a member is exempt
 * while it downloads its backup. An init container then holds it until that has ended. Pure.
 */

export const isIsolated = ({ inert }: Template): boolean => inert?.parts.includes('egress') === true;

/** No cluster has a dot in its name, so this is never the ingress policy of another. */
export const egressPolicyName = (cluster: string): string => `${cluster}.inert`;

/** On a pod: it is exempt. */
export const downloadingLabel = 'quorate.io/downloading';

export const isolateContainer = 'quorate-isolate';

export const isolateMount = { name: 'quorate-labels', mountPath: '/etc/quorate/labels', readOnly: true };

export const isolateVolume = {
  name: isolateMount.name,
  downwardAPI: { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }] },
};

/** An injected proxy passes no traffic without the control plane of Istio or Linkerd. */
const meshes = [
  { matchLabels: { app: 'istiod' } },
  { matchExpressions: [{ key: 'linkerd.io/control-plane-component', operator: 'Exists' }] },
];

/** OpenShift's DNS pods listen on 5353. */
const dns = [53, 5353].flatMap((port) => ['UDP', 'TCP'].map((protocol) => ({ port, protocol })));

/** The spec of the NetworkPolicy, for the labels that select the members. */
export const egressPolicy = (matchLabels: Record<string, string>): object => ({
  podSelector: {
    matchLabels,
    matchExpressions: [
      { key: labels.member, operator: 'Exists' },
      { key: downloadingLabel, operator: 'DoesNotExist' },
    ],
  },
  policyTypes: ['Egress'],
  egress: [
    { to: [{ podSelector: { matchLabels } }] },
    { to: meshes.map((podSelector) => ({ namespaceSelector: {}, podSelector })) },
    { ports: dns },
  ],
});

/** The label follows the download, which begins again if the node reboots before the cluster has formed. */
export const labelDownloads = ({ pods, notes }: World): Step[] =>
  pods.flatMap(({ name, uid, deleting, download }) => {
    const isDue = download?.isDone === false && notes?.formed === false;
    if (!download || deleting || download.isExempt === isDue) return [];
    const why = `pod ${name}: ${isDue ? 'allowing egress for' : 'denying egress after'} the download of its backup`;
    const args = { type: 'pod' as const, name, uid, labels: { [downloadingLabel]: isDue ? 'true' : null } };
    return sharedStep('setLabels', { subject: name, why, args, independent: true });
  });
