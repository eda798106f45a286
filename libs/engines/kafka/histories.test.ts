import { test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypeOf } from '../../kube/definition.ts';
import { resourceTypes } from '../../kube/object.ts';
import { externalFact } from '../../members/objects/services.ts';
import { type Process, type SimulatedNode, simulatedNode } from '../../members/simulator/node.ts';
import { awaitingClients } from '../../members/situations/tls.ts';
import { stateAnnotation } from '../../members/state/stored.ts';
import { runsAsAsked } from '../../members/testing/default-history.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { endsAll } from '../../members/testing/operations.ts';
import { type HistoryOptions, runHistories } from '../../members/testing/random-histories.ts';
import { hasUsers, putSecrets, usersChanged } from '../../members/testing/users.ts';
import type { Engine, StepAction } from '../../reconciler/contract.ts';
import { engine as kafka } from './index.ts';
import { type KafkaSpec, kafkaResource, kafkaSpec } from './resource.ts';
import { kafkaRules } from './rules.ts';
import { externalAddress, isBroker } from './simulator/listeners.ts';
import { kafkaSimulator } from './simulator/simulator.ts';
import { votersFor } from './situations/scaling.ts';
import { listenerServices, servesListeners } from './testing/listeners.ts';

const plain = { name: 'plain', port: 9092, type: 'Internal', tls: false, authentication: 'none' } as const;
const nodes = { ...plain, name: 'nodes', port: 9094, type: 'NodePort', host: 'nodes.example' } as const;

const listenerLists: KafkaSpec['listeners'][] = [
  undefined,
  [plain],
  [plain, { ...nodes, nodePort: 29_000, brokers: [{ nodePort: 29_001 }, { nodePort: 29_002 }] }],
  [{ ...nodes, tls: true, authentication: 'scram-sha-512' }],
  [{ ...nodes, type: 'LoadBalancer', host: 'listener.example', tls: true, authentication: 'tls' }],
];

const accesses: KafkaSpec['externalAccess'][] = [
  undefined,
  { type: 'NodePort', host: 'nodes.example' },
  { type: 'LoadBalancer', host: 'kafka.example' },
];

/** With external access, each member advertises its own Service. There are no extra Services. */
function isReachedOutside(node: SimulatedNode, { externalAccess, members }: KafkaSpec): boolean {
  const services = node.kube
    .kept(resourceTypes.service)
    .filter((service) => externalFact(service) && !listenerServices(node).includes(service));
  if (!externalAccess) return services.length === 0;
  const { type, host } = externalAccess;
  const isSent = (process: Process): boolean => {
    const name = process.name.replace(/-(\d+)$/, '-external-$1');
    const service = services.find(({ metadata }) => metadata.name === name);
    const { nodePort } = (service && externalFact(service)) ?? {};
    const wanted = type === 'NodePort' ? `${host}:${nodePort}` : `${process.name}.${host}:9097`;
    return externalAddress(process) === wanted;
  };
  return (
    services.length === members + 1 &&
    node
      .running()
      .filter((process) => isBroker({ process }))
      .every(isSent)
  );
}

const scenarios: HistoryOptions<KafkaSpec> = {
  file: 'libs/engines/kafka/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  mayBeginEmpty: true,
  spec: fc
    .tuple(
      fc.integer({ min: 1, max: 5 }),
      fc.constantFrom(undefined, undefined, { members: 1 }, { members: 3 }),
    )
    .map(([members, controllers]) => kafkaSpec.parse({ members, controllers, featuresAfter: '5s' })),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: 1 + (pick % 6) }),
    controllersChanged: (spec, pick) =>
      spec.controllers
        ? { ...spec, controllers: { ...spec.controllers, members: 1 + 2 * (pick % 3) } }
        : spec,
    rateChanged: (spec, pick) => ({ ...spec, moveRate: `${1 + (pick % 3)}Mi` }),
    versionChanged: (spec, pick) => ({ ...spec, version: `4.4.${pick % 3}` }),
    settingChanged: (spec, pick) => ({ ...spec, config: { 'log.retention.hours': pick % 3 } }),
    tlsChanged: (spec, pick) =>
      pick % 3
        ? { ...spec, tls: {} }
        : {
            ...spec,
            tls: undefined,
            users: undefined,
            externalAccess: undefined,
            listeners: undefined,
            anonymous: undefined,
          },
    usersChanged: (spec, pick) => ({ ...usersChanged(spec, pick), tls: {} }),
    accessChanged: (spec, pick) => ({
      ...spec,
      tls: {},
      users: spec.users ?? [],
      externalAccess: accesses[pick % accesses.length],
    }),
    listenersChanged: (spec, pick) => ({
      ...spec,
      tls: {},
      users: spec.users ?? [],
      listeners: listenerLists[pick % listenerLists.length],
      anonymous: { reads: ['asked'] },
    }),
    topicsChanged: (spec, pick) => ({
      ...spec,
      topics: [{ name: 'asked', partitions: 1 + (pick % 4), config: { 'retention.ms': pick % 3 } }],
    }),
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  begin(spec) {
    // No client reaches a cluster before it has formed.
    const hasClients = () =>
      !node.kube
        .kept(resourceTypeOf(kafkaResource))[0]
        ?.metadata.annotations?.[stateAnnotation]?.includes('"formed":false');
    const simulator = kafkaSimulator(() => node.disks(), {}, hasClients);
    const node = simulatedNode('kafka', simulator);
    putSecrets(node.kube);
    const isRunning = runsAsAsked(kafkaRules, node);
    const names = () => node.kube.kept(resourceTypes.pod).map(({ metadata }) => metadata.name);
    const members = () => {
      const [resource] = node.kube.kept(resourceTypeOf(kafkaResource));
      return (resource?.['spec'] as typeof spec | undefined)?.members ?? 0;
    };
    const engine = kafka.connectedTo(simulator.connect) as Engine;
    /** Quorate must never stop a member that a partition needs for writes. */
    const judged =
      (step: StepAction | undefined): StepAction =>
      async (args: { name: string }, context) => {
        const isUp = node.running().some(({ name, frozenTicks }) => name === args.name && frozenTicks === 0);
        const isNeeded = isUp && !endsAll(context) && simulator.isNeeded(args.name);
        const done = (await step?.(args, context)) ?? { outcome: 'moved', detail: '' };
        if (isNeeded && done.outcome === 'done')
          simulator.violations.push(`${args.name} was stopped while partitions needed it`);
        return done;
      };
    const { setImage, deletePod } = engine.steps;
    return {
      engine: {
        ...engine,
        steps: { ...engine.steps, setImage: judged(setImage), deletePod: judged(deletePod) },
      },
      node,
      spec,
      // A topic may have as many replicas as it needs in sync, so that would never end.
      readyDuring: ['CopiesBehind'],
      commits: simulator.commits,
      violations: () => simulator.violations,
      isAtGoal: (wanted, { reason }) =>
        isRunning(wanted) &&
        isReachedOutside(node, wanted) &&
        (reason === awaitingClients.reason || servesListeners(node, wanted)) &&
        simulator.isWhole(names(), votersFor(wanted.controllers?.members ?? wanted.members)) &&
        (!wanted.users || hasUsers(simulator.users().access, wanted)) &&
        // In both directions, the last restart waits for applications to read the new connection details.
        (reason === awaitingClients.reason ||
          simulator.listeners().join() === (wanted.tls ? 'CLIENT_TLS' : 'CLIENT')),
      isRecoverable: () => simulator.isRecoverable(members()),
    };
  },
};

test('under random faults, no acknowledged message is lost, no restart blocks a partition, and members converge to the spec', () =>
  runHistories(scenarios, 60));

testInterruptions(scenarios, kafkaSpec.parse({ members: 3, storage: { class: 'first' } }));
