import { type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import type { Answer, Engine } from '../../reconciler/contract.ts';
import { type Connection, engineFor, type Reach } from '../define-engine.ts';
import { claimFact } from '../facts/objects.ts';
import { claimSizeOf } from '../objects/made-with.ts';
import type { MembersPlanner } from '../planner.ts';
import type { Rules } from '../rules.ts';
import { anyProgram } from '../simulator/any-program.ts';
import { type SimulatedNode, simulatedNode } from '../simulator/node.ts';
import { amountOf } from '../spec/quantity.ts';
import type { Story } from './random-histories.ts';

const groupsOf = (pods: KubeObject[]): string =>
  pods
    .flatMap(({ metadata }) => metadata.labels?.[labels.group] ?? [])
    .sort()
    .join();

/** Whether as many members run in each group as are asked for, with the image that is asked for, and volumes of that size at least. */
export const runsAsAsked =
  <Spec>(rules: Rules<Spec>, node: SimulatedNode) =>
  (wanted: Spec): boolean => {
    const asked = rules.template(wanted);
    const { members, version, imageOf } = asked;
    const isLarge = (claim: KubeObject) => {
      const { size, deleting, group = '' } = claimFact(rules, claim);
      // It stays only as long as its pod, and is not made to grow.
      if (deleting) return true;
      const least = claimSizeOf({ ...asked, ...asked.groups?.own[group] });
      return (amountOf(size ?? '') ?? 0) >= (amountOf(least ?? '') ?? 0);
    };
    const running = node.running();
    const ofMembers = ({ metadata }: KubeObject) => metadata.labels?.[labels.member] !== undefined;
    return (
      node.kube.kept(resourceTypes.pod).filter(ofMembers).length === members &&
      groupsOf(node.kube.kept(resourceTypes.pod)) === (asked.groups?.wanted ?? []).toSorted().join() &&
      running.length === members &&
      running.every(({ image }) => image === imageOf(version)) &&
      node.kube.kept(resourceTypes.claim).every(isLarge)
    );
  };

/** How a story begins for an engine whose members start and are ready, and that needs no more of a likeness. */
export const storyOf =
  <Spec, Value, Client extends Connection<Value>>(
    planner: MembersPlanner<Spec, Answer<Value>>,
    rules: Rules<Spec, Answer<Value>>,
    reach?: Reach<Value, Client>,
  ) =>
  (spec: Spec): Story<Spec> => {
    const likeness = anyProgram<Value, Client>(reach?.likeness);
    const node = simulatedNode(rules.name, likeness);
    const engine = engineFor(planner, rules, reach && { ...reach, connect: likeness.connect });
    return {
      ...{ engine: engine as Engine, node, spec },
      violations: () => [],
      isAtGoal: runsAsAsked(rules, node),
    };
  };
