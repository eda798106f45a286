import { apiVersionOf, type KubeObject } from '../../../libs/kube/object.ts';
import { type Condition, labelsOf, type Plan, type Step } from '../../../libs/reconciler/contract.ts';
import type { ChoreFact, ToyFacts } from './observe.ts';
import { type ToySpec, toyType } from './resource.ts';

export const engineName = 'toy';

/** What the step `writeConfigMap` is given. */
export interface WriteConfigMap {
  object: KubeObject;
  /** The version of the ConfigMap that is to be changed; absent where there was none. */
  seen?: { uid: string; resourceVersion: string };
}

/** What the step `noteChore` is given. */
export interface NoteChore {
  name: string;
  uid: string;
  resourceVersion: string;
  phase: 'Begun' | 'Done';
}

/** What the step `beginChore` is given. */
export interface BeginChore {
  url: string;
  takesMs: number;
}

/** How soon to ask again about a Chore that is under way, in milliseconds. */
const askAgainMs = 100;

/** How soon to read again what could not be read, in milliseconds. */
const readAgainMs = 1000;

/** Decides as any engine does; the situations in order of precedence. */
export function plan(spec: ToySpec | undefined, facts: ToyFacts): Plan {
  const { name, owner, configMaps, member, chores } = facts;
  if (spec === undefined || owner === null) {
    // The garbage collector of Kubernetes takes the ConfigMap away.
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
  if (!chores.ok) return { ...unavailable('Unreadable', chores.error), requeueAfterMs: readAgainMs };
  const message = `the ConfigMap ${name} is as wanted`;
  const said = member?.answer.ok ? { member: member.answer.value } : {};
  const available: Condition = { type: 'Available', status: 'True', reason: 'Stable', message };
  const steps = choreSteps(chores.value);
  const isBusy = steps.length > 0 || choreUnderWay(chores);
  return {
    ...{ reason: 'Stable', message, steps },
    status: { value: spec.value, ...said, conditions: [available] },
    ...(member && { requeueAfterMs: isBusy ? askAgainMs : spec.lookAgainMs }),
  };
}

export const choreUnderWay = (chores: ToyFacts['chores']): boolean =>
  chores.ok && chores.value.some(({ phase }) => phase === 'Begun');

/**
 * One Chore after the other. That it begins is noted before it does; so whoever comes next asks the member whether it has,
 * and never begins another one, nor the same twice.
 */
function choreSteps(chores: ChoreFact[]): Step[] {
  const next = chores.find(({ phase }) => phase === 'Begun') ?? chores.find(({ phase }) => phase === null);
  if (next === undefined || next.progress === 'under way') return [];
  const { name, uid, resourceVersion, url, takesMs, phase, progress } = next;
  const note = (noted: NoteChore['phase'], why: string): Step => {
    const args: NoteChore = { name, uid, resourceVersion, phase: noted };
    return { step: 'noteChore', subject: name, why: `Chore ${name}: ${why}`, args };
  };
  if (progress === 'done') return [note('Done', 'it is done')];
  const args: BeginChore = { url, takesMs };
  const begin: Step = { step: 'beginChore', subject: name, why: `Chore ${name}: it begins`, args };
  return phase === null ? [note('Begun', 'noted before it begins'), begin] : [begin];
}

const unavailable = (reason: string, message: string): Plan => ({
  ...{ reason, message, steps: [] },
  status: { conditions: [{ type: 'Available', status: 'False', reason, message }] },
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
