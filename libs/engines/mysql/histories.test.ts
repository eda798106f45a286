import { test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypes } from '../../kube/object.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { labelledPrimaries } from '../../members/testing/client-checks.ts';
import { runsAsAsked } from '../../members/testing/default-history.ts';
import { testDepartures } from '../../members/testing/departures.ts';
import { key } from '../../members/testing/faults.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { type HistoryOptions, runHistories } from '../../members/testing/random-histories.ts';
import { hasUsers, putSecrets, usersChanged } from '../../members/testing/users.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as mysql } from './index.ts';
import { type MysqlSpec, mysqlSpec } from './resource.ts';
import { mysqlRules } from './rules.ts';
import { mysqlSimulator } from './simulator/simulator.ts';

const versions = ['8.4.2', '8.4.3', '9.6.0'];

const scenarios: HistoryOptions<MysqlSpec> = {
  file: 'libs/engines/mysql/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  mayBeginEmpty: true,
  spec: fc.integer({ min: 1, max: 5 }).map((members) => mysqlSpec.parse({ members })),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: 1 + (pick % 5) }),
    versionChanged: (spec, pick) => ({ ...spec, version: versions[pick % versions.length] ?? '' }),
    settingsChanged: (spec, pick) => ({ ...spec, config: { name: `settings-${pick % 3}` } }),
    modeChanged: (spec, pick) => ({ ...spec, multiMaster: pick % 2 === 0 }),
    usersChanged,
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  begin(spec) {
    let [hasOpened, joins] = [false, 0];
    const found = () => labelledPrimaries(node);
    const simulator = mysqlSimulator({
      disks: () => node.disks(),
      deadlocks: (online) => online > 1 && ++joins === 4,
      // From then on, clients connect to every server regardless of its role.
      isOpen: () => (hasOpened ||= found().length > 0),
    });
    const node = simulatedNode('mysql', simulator);
    putSecrets(node.kube);
    for (const number of [0, 1, 2])
      node.kube.put(resourceTypes.configMap, {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        data: { 'my.cnf': `max_connections=10${number}` },
        metadata: { namespace: key.namespace, name: `settings-${number}` },
      });
    const isRunning = runsAsAsked(mysqlRules, node);
    const engine = mysql.connectedTo(simulator.connect) as Engine;
    const broken: string[] = [];
    const plan: Engine['plan'] = (...given) => {
      const planned = engine.plan(...given);
      for (const { step, subject = '' } of planned.steps)
        if (step === 'joinGroup' && node.ending().includes(subject))
          broken.push(`${subject} joins the group while it is terminating`);
      return planned;
    };
    return {
      engine: { ...engine, plan },
      node,
      spec,
      commits: simulator.commits,
      violations: () => [
        ...broken,
        ...simulator.violations(),
        ...(found().length > 1 ? [`clients find ${found().length} primaries`] : []),
      ],
      isAtGoal: (wanted) =>
        isRunning(wanted) &&
        simulator.isWhole(wanted.members) &&
        simulator.hasAccess((access) => hasUsers(access, wanted)) &&
        found().length === 1,
    };
  },
};

test('under random faults, one group accepts writes and no acknowledged write is lost', () =>
  runHistories(scenarios, 60));

const ofThree = mysqlSpec.parse({ members: 3, volumeClaimTemplate: { spec: { storageClassName: 'first' } } });

testInterruptions(scenarios, ofThree);

testDepartures(scenarios, ofThree);
