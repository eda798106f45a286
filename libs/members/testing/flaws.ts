import { resourceTypes } from '../../kube/object.ts';
import type { SimulatedNode } from '../simulator/node.ts';
import { type Pod, uidOf } from '../simulator/pod.ts';
import type { Flaw } from '../simulator/pod-status.ts';

/** Values of `spec.pod` with which a member does not work, and how the simulated Kubernetes recognizes them. */

export const flawedPods: Record<Flaw, object> = {
  refused: { runtimeClassName: 'flaw-refused' },
  unschedulable: { schedulerName: 'flaw-unschedulable' },
  ignored: { schedulerName: 'flaw-ignored' },
  unmounted: { volumes: [{ name: 'extra', configMap: { name: 'flaw-unmounted' } }] },
  crashing: { env: [{ name: 'TUNING', value: 'flaw-crashing' }] },
  sidecarsFailing: { sidecars: [{ name: 'sidecar', image: 'flaw-sidecarsFailing' }] },
};

/** No node has that much. */
export const tooLarge = { resources: { requests: { cpu: '500' } } };

/** On a pod: its sidecars fail for a reason outside the spec. */
export const sidecarsFail = 'simulated/sidecars-fail';

/** The flaw of a pod's spec. A pod also waits for a Secret that it mounts. */
export function flawsIn({ kube }: SimulatedNode): (pod: Pod) => Flaw | undefined {
  // A pod's spec has its start script, and is too long to search in every tick.
  const known = new Map<string, { flaw: Flaw | undefined; secrets: string[] }>();
  function read({ spec }: Pod) {
    const text = JSON.stringify(spec);
    const candidates = text.includes('flaw-') ? (Object.keys(flawedPods) as Flaw[]) : [];
    const flaw = candidates.find((each) => text.includes(`flaw-${each}`));
    const secrets = [...text.matchAll(/"secretName":"([^"]+)"\}/g)].map(([, name = '']) => name);
    return { flaw: flaw ?? (text.includes('"cpu":"500"') ? 'unschedulable' : undefined), secrets };
  }
  const exists = (name: string): boolean =>
    kube.kept(resourceTypes.secret).some(({ metadata }) => metadata.name === name);
  return (pod) => {
    if (!pod.metadata.uid) return read(pod).flaw;
    const id = `${uidOf(pod)} ${pod.metadata.resourceVersion}`;
    const found = known.get(id) ?? read(pod);
    known.set(id, found);
    if (found.flaw) return found.flaw;
    if (pod.metadata.annotations?.[sidecarsFail]) return 'sidecarsFailing';
    return pod.status?.containerStatuses?.[0]?.containerID || found.secrets.every(exists)
      ? undefined
      : 'unmounted';
  };
}
