import { test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypeOf } from '../../kube/definition.ts';
import { resourceTypes } from '../../kube/object.ts';
import { configAnnotation } from '../../members/provision/pod.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { testDepartures } from '../../members/testing/departures.ts';
import { key } from '../../members/testing/faults.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { type HistoryOptions, runHistories, type Scenario } from '../../members/testing/random-histories.ts';
import { restoredFrom } from '../../members/testing/restored.ts';
import { modeOf, onlyTls } from '../../members/tls/modes.ts';
import { acceptLossAnnotation } from '../../reconciler/blocked.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { Connect } from './client/client.ts';
import { configText } from './config.ts';
import { redisError } from './errors.ts';
import { type RedisFacts, shortId } from './facts.ts';
import { engine as redis } from './index.ts';
import { type RedisSpec, redisSpec } from './resource.ts';
import { redisSimulator } from './simulator/simulator.ts';
import { awaitingClients } from './tls.ts';
import { wantedNodes } from './topology.ts';

const versions = ['7.0.15', '7.0.16', '8.0.2'];

/** Occasionally interrupts a slot migration after any of its commands. */
function cutOff(connect: Connect): Connect {
  let commands = 0;
  const mayFail = () => {
    if (++commands % 1009 === 0) throw redisError('REDIS_REFUSED', 'interrupted');
  };
  return (ip, options) => {
    const node = connect(ip, options);
    return {
      ...node,
      async openSlot(slot, move) {
        await node.openSlot(slot, move);
        mayFail();
      },
      async giveSlot(slot, id) {
        mayFail();
        await node.giveSlot(slot, id);
      },
    };
  };
}

/** Destroys every member of a shard, and accepts the loss. */
async function giveUpShard({ engine, node: { kube } }: Scenario<RedisSpec>, pick: number): Promise<void> {
  const [resource] = kube.kept(resourceTypeOf(engine.resource));
  const { signal } = new AbortController();
  const { members } = (await engine.observe({ key, kube, resource, signal })) as RedisFacts;
  const nodes = Object.entries(members).flatMap(([name, report]) =>
    report.ok ? { name, ...report.value } : [],
  );
  const primaries = nodes.filter(({ of, slots }) => of === null && slots.length > 0);
  const lost = primaries[pick % Math.max(1, primaries.length)];
  if (!resource || !lost) return;
  const names = nodes.filter(({ id, of }) => id === lost.id || of === lost.id).map(({ name }) => name);
  for (const object of [...kube.kept(resourceTypes.pod), ...kube.kept(resourceTypes.claim)])
    if (names.includes(object.metadata.name)) object.metadata.deletionTimestamp ??= new Date(0).toISOString();
  resource.metadata.annotations = {
    ...resource.metadata.annotations,
    [acceptLossAnnotation]: shortId(lost.id),
  };
}

/** `backupShards`: the number of shards in the backup to restore from. */
const scenariosOf = (backupShards: number): HistoryOptions<RedisSpec> => ({
  file: 'libs/engines/redis/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  spec: fc
    .record({ shards: fc.integer({ min: 3, max: 4 }), replicas: fc.integer({ min: 0, max: 2 }) })
    .map((given) => redisSpec.parse({ version: versions[0], ...given })),
  edits: {
    shardsChanged: (spec, pick) => ({ ...spec, shards: 3 + (pick % 3) }),
    replicasChanged: (spec, pick) => ({ ...spec, replicas: pick % 3 }),
    versionChanged: (spec, pick) => ({ ...spec, version: versions[pick % versions.length] ?? '' }),
    settingTaken: (spec, pick) => ({ ...spec, config: { ...spec.config, maxmemory: `${1 + (pick % 3)}gb` } }),
    settingForStart: (spec, pick) => ({
      ...spec,
      config: { ...spec.config, 'tcp-backlog': 511 + (pick % 2) },
    }),
    tlsChanged: (spec, pick) => ({ ...spec, tls: pick % 3 ? {} : undefined }),
    passwordAsked: (spec) => ({ ...spec, password: {} }),
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  // These scenarios assume that restored data is never lost.
  ...(backupShards === 0 && { disturbances: { shardGivenUp: giveUpShard } }),
  begin(spec) {
    const simulator = redisSimulator(backupShards);
    const node = simulatedNode('redis', simulator);
    return {
      engine: redis.connectedTo(cutOff(simulator.connect), node.nowMs) as Engine,
      node,
      spec,
      annotations: backupShards > 0 ? restoredFrom : {},
      commits: simulator.commits,
      // With TLS, a redirection has the hostname.
      dialsByName: () => node.running().every(({ tls }) => tls?.clients),
      violations: simulator.violations,
      isAtGoal(wanted, { reason }) {
        const pods = node.kube.kept(resourceTypes.pod);
        const running = node.running();
        return (
          simulator.isWhole() &&
          simulator.owners().length === wanted.shards &&
          pods.length === wantedNodes(wanted) &&
          running.length === pods.length &&
          pods.every(({ metadata }) =>
            metadata.annotations?.[configAnnotation]?.startsWith(configText(wanted.config)),
          ) &&
          running.every(({ image }) => image.endsWith(`:${wanted.version}`)) &&
          (reason === awaitingClients.reason ||
            running.every(({ tls }) => modeOf(tls) === (wanted.tls ? onlyTls : 0)))
        );
      },
    };
  },
});

test('under random faults, no replicated key is lost and the shards converge to the spec', () =>
  runHistories(scenariosOf(0), 60));

// Only the bootstrap differs from the scenarios above, so a few runs are enough.
for (const shards of [1, 3, 5])
  test(`a cluster restored from a backup of ${shards} shards serves all of its keys or none`, () =>
    runHistories(scenariosOf(shards), 12));

const ofThree = redisSpec.parse({ version: versions[0], storage: { class: 'first' } });

testInterruptions(scenariosOf(0), ofThree);

testDepartures(scenariosOf(0), { ...ofThree, replicas: 2, tls: {} });

test('under random faults, a cache returns to full strength without a person', () => {
  const { spec, begin, disturbances: _, drawsOperations: __, ...rest } = scenariosOf(0);
  return runHistories(
    {
      ...rest,
      isLostWhenDeleted: () => true,
      mayBeginEmpty: true,
      spec: spec.map((each) => ({ ...each, persistence: false })),
      // It may lose keys.
      begin: (given) => ({ ...begin(given), violations: () => [] }),
    },
    8,
  );
});
