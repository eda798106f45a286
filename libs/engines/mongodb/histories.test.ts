import { test } from 'node:test';
import * as fc from 'fast-check';
import { simulatedNode } from '../../members/simulator/node.ts';
import { runsAsAsked } from '../../members/testing/default-history.ts';
import { testDepartures } from '../../members/testing/departures.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { type HistoryOptions, runHistories, type Scenario } from '../../members/testing/random-histories.ts';
import { hasUsers, putSecrets, usersChanged } from '../../members/testing/users.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as mongodb } from './index.ts';
import { type MongodbSpec, mongodbSpec } from './resource.ts';
import { mongodbRules } from './rules.ts';
import { type MongodbSimulator, mongodbSimulator } from './simulator/simulator.ts';

const versions = ['7.0.34', '8.0.22', '8.0.23'];

const scenarios: HistoryOptions<MongodbSpec, Scenario<MongodbSpec> & { simulator: MongodbSimulator }> = {
  file: 'libs/engines/mongodb/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  mayBeginEmpty: true,
  spec: fc.integer({ min: 1, max: 5 }).map((members) => mongodbSpec.parse({ members })),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: 1 + (pick % 8) }),
    versionChanged: (spec, pick) => ({ ...spec, version: versions[pick % versions.length] ?? '' }),
    settingChanged: (spec, pick) => ({ ...spec, config: { setParameter: { logLevel: pick % 3 } } }),
    tlsChanged: (spec, pick) => ({ ...spec, tls: pick % 3 ? {} : undefined }),
    usersChanged,
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  disturbances: {
    awayForTooLong: ({ simulator }, pick) => simulator.makeStale(pick),
    startedWithoutNames: ({ simulator }) => simulator.startWithoutNames(),
  },
  begin(spec) {
    const simulator = mongodbSimulator(() => node.disks());
    const node = simulatedNode('mongodb', simulator);
    putSecrets(node.kube);
    const isRunning = runsAsAsked(mongodbRules, node);
    return {
      engine: mongodb.connectedTo(simulator.connect) as Engine,
      node,
      spec,
      simulator,
      commits: simulator.commits,
      dialsByName: () => true,
      violations: simulator.violations,
      isAtGoal: (wanted) =>
        isRunning(wanted) &&
        simulator.isWhole(Math.min(7, wanted.members)) &&
        simulator.hasAccess((access) => hasUsers(access, wanted)),
    };
  },
};

test('under random faults, the members converge to one replica set and no acknowledged write is lost', () =>
  runHistories(scenarios, 60));

const ofThree = mongodbSpec.parse({ members: 3, storage: { class: 'first' } });

testInterruptions(scenarios, ofThree);

testDepartures(scenarios, { ...ofThree, primaryService: true });
