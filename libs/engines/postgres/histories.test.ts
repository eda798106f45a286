import { test } from 'node:test';
import * as fc from 'fast-check';
import { labels, resourceTypes } from '../../kube/object.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { continuousBackup } from '../../members/spec/backup.ts';
import { parseMemberTls, tlsAnnotation } from '../../members/state/tls.ts';
import { labelledPrimaries } from '../../members/testing/client-checks.ts';
import { runsAsAsked } from '../../members/testing/default-history.ts';
import { testDepartures } from '../../members/testing/departures.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { type HistoryOptions, runHistories } from '../../members/testing/random-histories.ts';
import { hasUsers, putSecrets, usersChanged } from '../../members/testing/users.ts';
import { modeOf, onlyTls } from '../../members/tls/modes.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { isStrict } from '../../sdk/plan.ts';
import { engine as postgres } from './index.ts';
import { type PostgresSpec, postgresSpec } from './resource.ts';
import { postgresRules } from './rules.ts';
import { dataOf } from './simulator/server.ts';
import { postgresSimulator } from './simulator/simulator.ts';

const versions = ['17.5', '17.6', '17.7', '18.1', '18.2'];

const backup = continuousBackup.parse({
  continuous: true,
  schedule: '0 3 * * *',
  to: { claim: { name: 'backups' } },
});

const scenarios: HistoryOptions<PostgresSpec> = {
  file: 'libs/engines/postgres/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  mayBeginEmpty: true,
  spec: fc.tuple(fc.integer({ min: 1, max: 5 }), fc.nat(2)).map(([members, pick]) => ({
    ...postgresSpec.parse({ members }),
    ...(members > 1 && pick === 2 && { durability: 'strict' }),
  })),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: Math.max(isStrict(spec) ? 2 : 1, 1 + (pick % 5)) }),
    versionChanged: (spec, pick) => ({ ...spec, version: versions[pick % versions.length] ?? '' }),
    settingChanged: (spec, pick) => ({ ...spec, config: { work_mem: `${1 + (pick % 3)}MB` } }),
    limitChanged: (spec, pick) => ({ ...spec, config: { max_connections: 50 + 50 * (pick % 4) } }),
    tlsChanged: (spec, pick) => ({ ...spec, tls: pick % 3 ? {} : undefined }),
    usersChanged,
    logKept: ({ backup: _before, ...spec }, pick) => (pick % 2 ? { ...spec, backup } : spec),
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
  },
  disturbances: {
    minutesPass: ({ node }) => {
      for (let ticks = 0; ticks < 250; ticks++) node.tick();
    },
  },
  begin(spec) {
    let hasOpened = false;
    const found = () => labelledPrimaries(node);
    const isAside = (claim: string) =>
      node.kube
        .kept(resourceTypes.claim)
        .some(({ metadata }) => metadata.name === claim && metadata.labels?.[labels.keepUntil] === 'forever');
    const simulator = postgresSimulator({
      // PVCs retained by an upgrade are only for a manual rollback.
      disks: () => new Map([...node.disks()].filter(([name]) => !isAside(name))),
      // From then on, clients connect to every server regardless of its role.
      isOpen: () => (hasOpened ||= found().length > 0),
      found: () => found()[0],
      podOf: (name) => node.kube.kept(resourceTypes.pod).find(({ metadata }) => metadata.name === name),
    });
    const node = simulatedNode('postgres', simulator);
    /** The members' TLS modes, from their pod annotations. */
    const modes = () =>
      node.kube
        .kept(resourceTypes.pod)
        .filter(({ metadata }) => !metadata.name.endsWith('-log'))
        .map(({ metadata }) => modeOf(parseMemberTls(metadata.annotations?.[tlsAnnotation])));
    const isReconfigured = () =>
      node.kube
        .kept(resourceTypes.secret)
        .some(({ type, data }) => type === 'servicebinding.io/postgres' && !('ca.crt' in (data as object)));
    putSecrets(node.kube);
    const isRunning = runsAsAsked(postgresRules, node);
    return {
      engine: postgres.connectedTo(simulator.connect) as Engine,
      node,
      spec,
      commits: simulator.commits,
      disconnectingSteps: ['beginAnew', 'restart'],
      isUnrouted: () => simulator.commits(({ name }) => !found().includes(name)),
      violations: () => [
        ...simulator.violations(),
        ...(modes().includes(onlyTls) && isReconfigured()
          ? ['plaintext clients are rejected before TLS was published to them']
          : []),
        ...(isStrict(spec) && found().some(simulator.acknowledgesAlone)
          ? ['a strict primary needs no replica']
          : []),
        ...(found().length > 1 ? [`clients find ${found().length} primaries`] : []),
      ],
      isPromoted: () => simulator.isPromoted(found()[0]),
      isUpgradeTarget: (name) =>
        node.running().some((each) => each.name === name && dataOf(each.disk)?.isGetting),
      isAtGoal: (wanted) =>
        isRunning(wanted) &&
        // In either direction, the last step waits until applications have seen the change.
        modes().every((mode) => mode > 1 === (wanted.tls !== undefined)) &&
        simulator.isWhole(wanted.members - 1) &&
        simulator.hasAccess((access) => hasUsers(access, wanted)) &&
        found().length === 1,
    };
  },
};

test('under random faults, there is one primary and no acknowledged write is lost', () =>
  runHistories(scenarios, 60));

const ofThree = postgresSpec.parse({ members: 3, storage: { class: 'first' } });

testInterruptions(scenarios, ofThree);

testDepartures(scenarios, ofThree);
