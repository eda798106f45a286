import { test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypeOf } from '../../kube/definition.ts';
import { controllerOf, labels, resourceTypes } from '../../kube/object.ts';
import { type Disk, type SimulatedNode, simulatedNode } from '../../members/simulator/node.ts';
import { awaitingClients } from '../../members/situations/tls.ts';
import { runsAsAsked } from '../../members/testing/default-history.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { type HistoryOptions, runHistories } from '../../members/testing/random-histories.ts';
import { putSecrets, usersChanged } from '../../members/testing/users.ts';
import { onlyTls } from '../../members/tls/modes.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as cassandra } from './index.ts';
import { app, type CassandraSpec, cassandraSpec } from './resource.ts';
import { cassandraRules } from './rules.ts';
import { cassandraSimulator } from './simulator/simulator.ts';
import { modeIn } from './tls.ts';

const racks = ['a', 'b', 'c'].map((name) => ({ name, nodeSelector: { zone: name } }));

const scenarios: HistoryOptions<CassandraSpec> = {
  file: 'libs/engines/cassandra/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  mayBeginEmpty: true,
  spec: fc
    .tuple(fc.integer({ min: 1, max: 5 }), fc.constantFrom('4.1.10', '5.0.0'), fc.boolean())
    .map(([members, version, hasRacks]) =>
      cassandraSpec.parse({ members, version, ...(hasRacks && { racks }) }),
    ),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: 1 + (pick % 6) }),
    rackAdded: (spec) => (spec.racks ? { ...spec, racks: [...racks, { name: 'd' }] } : spec),
    versionChanged: (spec, pick) => ({ ...spec, version: `5.${pick % 3}.0` }),
    settingChanged: (spec, pick) => ({ ...spec, config: { concurrent_writes: pick % 3 } }),
    tlsChanged: (spec, pick) => ({ ...spec, tls: pick % 3 ? {} : undefined }),
    usersChanged,
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  begin(spec) {
    const simulator = cassandraSimulator(() => findable(node));
    const node = simulatedNode('cassandra', simulator);
    putSecrets(node.kube);
    const isRunning = runsAsAsked(cassandraRules, node);
    const speaksTls = ({ tls }: CassandraSpec) =>
      node.running().every(({ settings }) => modeIn(settings) === (tls ? onlyTls : 0));
    const names = () => node.kube.kept(resourceTypes.pod).map(({ metadata }) => metadata.name);
    return {
      engine: cassandra.connectedTo(simulator.connect) as Engine,
      node,
      spec,
      isUnrouted: () =>
        JSON.stringify(node.kube.kept(resourceTypeOf(cassandraRules.resource))).includes('awaitsSecond'),
      commits: simulator.commits,
      violations: () => simulator.violations,
      // In both directions, the last restart waits for applications to read the new connection details.
      isAtGoal: (wanted, { reason }) =>
        isRunning(wanted) &&
        (reason === awaitingClients.reason || speaksTls(wanted)) &&
        simulator.isWhole(names()) &&
        simulator.lets([app, ...(wanted.users ?? []).map(({ name }) => name)]),
      isRecoverable: simulator.isRecoverable,
      hasAllData: simulator.hasAllData,
    };
  },
};

test('under random faults, no acknowledged write is lost and the ring converges to the spec', () =>
  runHistories(scenarios, 60));

/** A deleted cluster's volume can be found only by its labels. */
function findable({ kube, disks }: SimulatedNode): Map<string, Disk> {
  const [resource] = kube.kept(resourceTypeOf(cassandraRules.resource));
  const hidden = kube
    .kept(resourceTypes.claim)
    .filter((claim) => !claim.metadata.labels?.[labels.cluster])
    .filter((claim) => controllerOf(claim)?.uid !== resource?.metadata.uid)
    .map(({ metadata }) => metadata.name);
  return new Map([...disks()].filter(([name]) => !hidden.includes(name)));
}

testInterruptions(scenarios, cassandraSpec.parse({ members: 3, storage: { class: 'first' } }));
