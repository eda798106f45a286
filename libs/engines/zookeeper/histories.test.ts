import { test } from 'node:test';
import * as fc from 'fast-check';
import {
  type Engine,
  type HistoryOptions,
  type KubeObject,
  key,
  passwordSecretName,
  resourceTypes,
  runHistories,
  runsAsAsked,
  simulatedNode,
  testInterruptions,
} from '../../sdk/testing/index.ts';
import { engine as zookeeper } from './index.ts';
import { type ZookeeperSpec, zookeeperSpec } from './resource.ts';
import { zookeeperRules } from './rules.ts';
import { zookeeperSimulator } from './simulator/simulator.ts';

const scenarios: HistoryOptions<ZookeeperSpec> = {
  file: 'libs/engines/zookeeper/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  mayBeginEmpty: true,
  spec: fc.integer({ min: 1, max: 5 }).map((members) => zookeeperSpec.parse({ members })),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: 1 + (pick % 5) }),
    versionChanged: (spec, pick) => ({ ...spec, version: `3.9.${pick % 3}` }),
    settingChanged: (spec, pick) => ({ ...spec, config: { maxClientCnxns: pick % 3 } }),
    tlsChanged: (spec, pick) => ({ ...spec, tls: pick % 3 ? {} : undefined }),
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  disturbances: {
    passwordDeleted({ node: { kube } }) {
      const isPassword = ({ metadata }: KubeObject) => metadata.name === passwordSecretName(key.name);
      const secret = kube.kept(resourceTypes.secret).find(isPassword);
      if (secret) kube.remove(resourceTypes.secret, secret);
    },
  },
  begin(spec) {
    const simulator = zookeeperSimulator(() => node.disks());
    const node = simulatedNode('zookeeper', simulator);
    const isRunning = runsAsAsked(zookeeperRules, node);
    const names = () => node.kube.kept(resourceTypes.pod).map(({ metadata }) => metadata.name);
    return {
      engine: zookeeper.connectedTo(simulator.connect) as Engine,
      node,
      spec,
      // It also removes the vote of a lost member that the spec no longer needs.
      readyDuring: ['Leaving'],
      commits: simulator.commits,
      violations: simulator.violations,
      isAtGoal: (wanted) => isRunning(wanted) && simulator.voters().join() === names().sort().join(),
    };
  },
};

test('under random faults, the voters converge to the spec and no acknowledged write is lost', () =>
  runHistories(scenarios, 60));

testInterruptions(scenarios, zookeeperSpec.parse({ members: 3, storage: { class: 'first' } }));
