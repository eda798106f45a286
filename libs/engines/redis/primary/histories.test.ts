import { test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypes } from '../../../kube/object.ts';
import { simulatedNode } from '../../../members/simulator/node.ts';
import { labelledPrimaries } from '../../../members/testing/client-checks.ts';
import { runsAsAsked } from '../../../members/testing/default-history.ts';
import { testDepartures } from '../../../members/testing/departures.ts';
import { testInterruptions } from '../../../members/testing/interruptions.ts';
import { type HistoryOptions, runHistories } from '../../../members/testing/random-histories.ts';
import { restoredFrom } from '../../../members/testing/restored.ts';
import { modeOf, onlyTls } from '../../../members/tls/modes.ts';
import type { Engine } from '../../../reconciler/contract.ts';
import { engine as redis } from '../index.ts';
import { type RedisSpec, redisSpec } from '../resource.ts';
import { redisRules } from '../rules.ts';
import { awaitingClients } from '../tls.ts';
import { groupSimulator } from './simulator.ts';

const versions = ['7.0.15', '7.0.16', '8.0.2'];

const scenariosOf = (isRestored: boolean): HistoryOptions<RedisSpec> => ({
  file: 'libs/engines/redis/primary/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  mayBeginEmpty: true,
  spec: fc
    .integer({ min: 0, max: 2 })
    .map((replicas) => redisSpec.parse({ version: versions[0], shards: 1, replicas })),
  edits: {
    replicasChanged: (spec, pick) => ({ ...spec, replicas: pick % 4 }),
    versionChanged: (spec, pick) => ({ ...spec, version: versions[pick % versions.length] ?? '' }),
    settingForStart: (spec, pick) => ({ ...spec, config: { 'tcp-backlog': 511 + (pick % 2) } }),
    tlsChanged: (spec, pick) => ({ ...spec, tls: pick % 3 ? {} : undefined }),
    sentinelChanged: (spec, pick) => ({
      ...spec,
      sentinel: pick % 3 ? { masterName: `name-${pick % 3}` } : undefined,
    }),
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  begin(spec) {
    let hasOpened = false;
    const simulator = groupSimulator({
      isRestored,
      disks: () => node.disks(),
      // From then on, clients write to every server regardless of its role.
      isOpen: () => (hasOpened = found().length > 0 || (hasOpened && !isForming())),
      found: () => found()[0],
    });
    const node = simulatedNode('redis', simulator);
    /** A cluster that is created again has no Service yet. */
    const isForming = () =>
      node.kube
        .kept(resourceTypes.claim)
        .some(
          ({ metadata }) =>
            !metadata.deletionTimestamp &&
            metadata.annotations?.['quorate.io/notes']?.includes('"formed":false'),
        );
    const isRunning = runsAsAsked(redisRules, node);
    const found = () => labelledPrimaries(node);
    return {
      engine: redis.connectedTo(simulator.connect, node.nowMs) as Engine,
      node,
      spec,
      annotations: isRestored ? restoredFrom : {},
      commits: simulator.commits,
      hidesRefusal: simulator.hasStaleLink,
      isUnrouted: () => !simulator.isPrimary(found()[0]),
      violations: () => [
        ...simulator.violations(),
        ...(found().length > 1 ? [`clients find ${found().length} primaries`] : []),
      ],
      isAtGoal: (wanted, { reason }) =>
        isRunning(wanted) &&
        (reason === awaitingClients.reason ||
          node.running().every(({ tls }) => modeOf(tls) === (wanted.tls ? onlyTls : 0))) &&
        simulator.isWhole(wanted.replicas) &&
        found().length === 1,
    };
  },
});

test('under random faults, there is one primary and no write acknowledged by a replica is lost', () =>
  runHistories(scenariosOf(false), 60));

test("a restored cluster never has a primary that lacks the backup's data", () =>
  runHistories(scenariosOf(true), 60));

test('under random faults, a cache returns to full strength without a person', () => {
  const { spec, begin, drawsOperations: _, ...rest } = scenariosOf(false);
  return runHistories(
    {
      ...rest,
      spec: spec.map((each) => ({ ...each, persistence: false })),
      isLostWhenDeleted: () => true,
      begin(given) {
        const scenario = begin(given);
        // It may lose writes, but never has two primaries.
        return {
          ...scenario,
          violations: () => scenario.violations().filter((each) => !each.includes(' lacks ')),
        };
      },
    },
    20,
  );
});

const ofThree = redisSpec.parse({
  version: versions[0],
  shards: 1,
  replicas: 2,
  storage: { class: 'first' },
});

testInterruptions(scenariosOf(false), ofThree);

testDepartures(scenariosOf(false), ofThree);
