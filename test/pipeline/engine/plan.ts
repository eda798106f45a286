import { apiVersionOf, type KubeObject } from '../../../libs/kube/object.ts';
import {
  type Condition,
  labelsOf,
  type Plan,
  type Reason,
  type Step,
} from '../../../libs/reconciler/contract.ts';
import type { ToyFacts } from './observe.ts';
import { type ToySpec, toyType } from './resource.ts';

export const engineName = 'toy';

/** The arguments of the step `writeConfigMap`. */
export interface WriteConfigMap {
  object: KubeObject;
  /** The version of the ConfigMap that is to be changed; absent where there was none. */
  seen?: { uid: string; resourceVersion: string };
}

/** The retry delay after a failed read. */
const readAgainMs = 1000;

/** Decides as any engine does; the situations in order of precedence. */
export function plan(spec: ToySpec | undefined, facts: ToyFacts): Plan {
  const { name, owner, configMaps, member } = facts;
  if (spec === undefined || owner === null) {
    // The Kubernetes garbage collector deletes the ConfigMap.
    return { reason: 'Gone', message: `${name} is gone`, steps: [], status: undefined };
  }
  if (!configMaps.ok) return { ...unavailable('Unreadable', configMaps.error), requeueAfterMs: readAgainMs };
  const present = configMaps.value.find((each) => each.name === name);
  if (present?.value !== spec.value) {
    const args: WriteConfigMap = {
      object: configMap(facts, owner, spec.value),
      ...(present && { seen: { uid: present.uid, resourceVersion: present.resourceVersion } }),
    };
    const why = `${present === undefined ? 'make' : 'change'} the ConfigMap ${name}`;
    const write: Step = { step: 'writeConfigMap', subject: name, why, args };
    return { ...unavailable('Writing', why), steps: [write] };
  }
  if (member?.answer.ok === false) {
    return { ...unavailable('MemberSilent', member.answer.error), requeueAfterMs: spec.lookAgainMs };
  }
  const message = `the ConfigMap ${name} is as wanted`;
  const report = member?.answer.ok ? { member: member.answer.value } : {};
  const available: Condition = { type: 'Available', status: 'True', reason: 'Stable' as Reason, message };
  return {
    reason: 'Stable' as Reason,
    message,
    steps: [],
    status: { value: spec.value, ...report, conditions: [available] },
    ...(member && { requeueAfterMs: spec.lookAgainMs }),
  };
}

const unavailable = (reason: string, message: string): Plan => ({
  reason: reason as Reason,
  message,
  steps: [],
  status: { conditions: [{ type: 'Available', status: 'False', reason: reason as Reason, message }] },
});

function configMap({ namespace, name }: ToyFacts, owner: string, value: string): KubeObject {
  const { kind } = toyType;
  const reference = { apiVersion: apiVersionOf(toyType), kind, name, uid: owner, controller: true };
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name,
      namespace,
      labels: labelsOf({ engine: engineName, namespace, name }),
      ownerReferences: [reference],
    },
    data: { value },
  };
}
