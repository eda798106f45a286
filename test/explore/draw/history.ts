import { isDeepStrictEqual } from 'node:util';
import { adoptedEngines } from '../../e2e/adoption/shapes/shape.ts';
import { createRandom, type Random } from '../../support/random.ts';
import { explainedFaults } from '../checks/incidents.ts';
import type { Fields } from '../checks/objects.ts';
import type { Driver } from '../clients/driver.ts';
import { type Engine, engineOf, merged, withoutLogin, withoutTls } from '../engines.ts';
import type { History } from '../history.ts';
import { faults } from '../operations/faults.ts';
import type { Reach } from '../operations/operation.ts';
import { maskedTables } from '../operations/staging.ts';
import { restorePhases, tableRestores } from '../operations/teams.ts';
import type { Step } from '../step.ts';
import { teamWorkloads } from '../workloads/teams.ts';
import { commandLines } from './commands.ts';
import { type Edit, editsOf } from './edits.ts';
import { companions, sidecar } from './values.ts';

const certificateSteps: Step[] = [
  { do: 'age-certificate' },
  { do: 'rotate-ca' },
  { do: 'rotate' },
  { do: 'rotate', name: 'now' },
];

/** A history follows from its seed alone, and never from what the cluster did. */

interface Drawing {
  seed: number;
  random: Random;
  engine: Engine;
  start: Fields;
  byHand: string[];
  edits: Edit[];
  hasWorkload: boolean;
  reaches: Reach[];
}

/** A weight, and what is drawn with it. */
type Choice<Item> = [number | false, Item];

const choose = <Item>(random: Random, choices: Choice<Item>[]): Item =>
  random.pick(choices.flatMap(([weight, item]) => Array<Item>(Number(weight)).fill(item)));

const sometimes = (random: Random, oneIn: number, ...steps: Step[]): Step[] =>
  random.below(oneIn) === 0 ? steps : [];

const memberOf = (random: Random): NonNullable<Step['member']> =>
  random.pick(['leader', 'leader', 'leader', 'leader', 'follower', 'other-follower'] as const);

/** With `isOnlyEdits`, each round is one edit that is compared with its plan. */
export async function drawHistory(
  name: string,
  seed: number,
  reaches: Reach[],
  isOnlyEdits = false,
): Promise<History> {
  const [engine, random] = [engineOf(name), createRandom(seed, name)];
  const { driver } = (await import(`../clients/drivers/${name}.ts`)) as { driver: Driver };
  // The sandbox has no image of it.
  const hasPgBouncer = reaches.includes('pod');
  const start = drawStart(random, engine, hasPgBouncer);
  const base = merged(engine.spec, start);
  // A first password of Redis cannot be reverted.
  const isFinal = (spec: Fields) =>
    name === 'redis' && 'allowUnauthenticated' in (base['allowUnauthenticated'] ? spec : {});
  const drawing = {
    seed,
    random,
    engine,
    start,
    reaches,
    edits: editsOf(engine).filter(
      ({ spec }) =>
        !isFinal(spec) &&
        (hasPgBouncer || !('pooler' in spec)) &&
        !isDeepStrictEqual(merged(base, spec), base),
    ),
    // A gigabyte of writes would make any member that is down stale.
    byHand: Object.keys(driver.byHand).filter((action) => action !== 'roll-over-oplog'),
    hasWorkload: 'changeSchema' in driver,
  };
  if (isOnlyEdits)
    return { engine: name, start, steps: Array.from({ length: 10 }, () => drawPlannedEdit(drawing)).flat() };
  return {
    engine: name,
    start,
    steps: [
      ...[1, 2, 3].flatMap(() => drawRound(drawing)),
      ...(reaches.includes('pod') ? drawStrangers(name, start) : []),
      ...('pod' in start ? [{ do: 'drill', name: String(seed) }] : []),
    ],
  };
}

/** No round may leave the cluster less safe than it began. Quorate cannot encrypt an App's traffic. */
function drawStrangers(name: string, start: Fields): Step[] {
  if (Object.keys(start).some((field) => field.startsWith('allow'))) return [];
  return [{ do: 'probe-as-stranger' }, ...(name === 'app' ? [] : [{ do: 'capture-traffic' }])];
}

/** Some edits need another beginning than the example: TLS can only be enabled on a cluster that lacks it. */
function drawStart(random: Random, { name, versions, schema }: Engine, hasPgBouncer: boolean): Fields {
  const variant = choose<Fields>(random, [
    [4, {}],
    [
      2,
      {
        tls: { secret: 'own-tls' },
        password: { secret: 'own-password' },
        rootPasswordSecret: { name: 'own-password' },
      },
    ],
    [2, { ...withoutTls(name), ...withoutLogin(name) }],
    [1, versions.older],
    [name !== 'app' && 1, { allowWriteLoss: true, allowOpenPorts: true }],
    [
      schema.properties?.['storage']?.properties?.['log'] !== undefined && 2,
      { storage: { log: { size: '1Gi' } } },
    ],
    [!['etcd', 'app'].includes(name) && 2, { persistence: false }],
    [name === 'redis' && 2, { shards: 1, sentinel: {} }],
    [name === 'postgres' && 1, { locale: { provider: 'icu', name: 'de-DE' } }],
    // NATS needs three members. The edits of Kafka and Cassandra assume three.
    [!['kafka', 'cassandra', 'nats'].includes(name) && 1, { members: 1, size: 1, shards: 1, replicas: 0 }],
  ]);
  const all = {
    ...random.pick([{}, { shards: 1, replicas: 2 }]),
    ...choose(random, [
      [3, {}],
      [2, { pod: { sidecars: [sidecar] } }],
    ]),
    ...variant,
    ...(name === 'postgres' && hasPgBouncer && random.pick([{}, { pooler: {} }])),
  };
  return Object.fromEntries(Object.entries(all).filter(([field]) => schema.properties?.[field]));
}

const end: Step[] = [{ do: 'watch' }, { do: 'compare' }];

/** Amid other steps, most checks of one fault or one edit have an excuse. So half of the rounds have little else. */
function drawRound(drawing: Drawing): Step[] {
  const { random, engine, start, reaches } = drawing;
  const hasDisks = reaches.includes('pod') && engine.name !== 'app';
  const keepsPrimary = engine.ridesOutStalls === true || start['shards'] === 1;
  const isSingle = start['members'] === 1 || start['size'] === 1 || start['replicas'] === 0;
  const alone = (...names: string[]): Step[] => [
    ...(drawing.hasWorkload ? [{ do: 'change-schema', name: String(random.below(1e6)) }] : []),
    { do: random.pick(names), member: random.pick(['leader', 'other-follower'] as const) },
    ...end,
    { do: 'verify' },
  ];
  const good = drawing.edits.filter(({ isBad }) => !isBad);
  const ofPod = good.filter(({ field }) =>
    /^(config|pod\.(labels|annotations|resources|tolerations))/.test(field),
  );
  return choose<() => Step[]>(random, [
    [20, () => drawOverlap(drawing)],
    [3, () => drawPlannedEdit(drawing)],
    [!isSingle && 3, () => drawExplainedFault(drawing)],
    [reaches.includes('pod') && 4, () => [drawStarvation(random), ...end]],
    [hasDisks && 8, () => alone('hang-disk', reaches.includes('nodes') ? 'fail-disk' : 'hang-disk')],
    [hasDisks && 9, () => alone('isolate-from-peers')],
    [
      8,
      () => [{ do: 'close-window' }, { do: 'edit', spec: random.pick(ofPod).spec }, { do: 'backup' }, ...end],
    ],
    [1, () => [{ do: 'change', spec: random.pick(ofPod).spec }, { do: 'compare' }]],
    [
      reaches.includes('nodes') && 1,
      () => [
        ...[
          { do: 'churn-workers' },
          { do: 'change', spec: random.pick(ofPod).spec },
          { do: 'check-workers' },
        ],
        { do: 'compare' },
      ],
    ],
    [
      reaches.includes('pod') && engine.name in teamWorkloads && !isSingle && 3,
      () => drawTableRestore(drawing, ofPod),
    ],
    [1, () => [{ do: 'recreate' }, { do: 'compare' }]],
    [
      start['persistence'] === false && engine.name !== 'redis' && 8,
      () => [{ do: 'lose-all-data' }, { do: 'compare' }],
    ],
    [
      hasDisks && start['persistence'] !== false && 1,
      () => [{ do: 'backup' }, { do: 'fail-restore' }, { do: 'compare' }],
    ],
    [reaches.includes('pod') && start['persistence'] !== false && 2, () => drawDisaster(drawing)],
    [
      reaches.includes('nodes') && ['postgres', 'mysql'].includes(engine.name) && 1,
      () => [{ do: 'dead-client' }, { do: 'compare' }],
    ],
    [
      engine.switchesOver === true && !isSingle && 2,
      () => [{ do: 'switchover', member: 'follower' }, ...end],
    ],
    [
      reaches.includes('nodes') && !isSingle && 1,
      () => [...sometimes(random, 2, { do: 'backup' }), { do: 'upgrade-node-pool' }, ...end],
    ],
    [keepsPrimary && 1, () => [{ do: 'short-freezes' }, { do: 'compare' }]],
    [keepsPrimary && hasDisks && 2, () => [{ do: 'short-stalls' }, { do: 'compare' }]],
    [
      'users' in (engine.schema.properties ?? {}) && !('allowUnauthenticated' in start) && 2,
      () => [{ do: random.pick(['change-user-password', 'declare-logins']) }, { do: 'settle' }],
    ],
    [
      // The user's own certificate lacks their names.
      engine.name === 'kafka' && !('tls' in start) && 4,
      () => [
        { do: 'add-listeners' },
        ...sometimes(random, 2, ...drawFault(drawing), { do: 'watch' }),
        ...[{ do: 'settle' }, { do: 'check-listeners' }, { do: 'compare' }],
      ],
    ],
  ])();
}

/** A tenant restores its table, while something else happens in one phase of that. */
function drawTableRestore(drawing: Drawing, edits: Edit[]): Step[] {
  const { random } = drawing;
  const meanwhile = choose<() => Step[]>(random, [
    [3, () => drawFault(drawing)],
    [2, () => [{ do: 'kill-restore-pod' }]],
    [1, () => [{ do: 'switchover', member: 'follower' }]],
    [1, () => [{ do: 'edit', spec: random.pick(edits).spec }]],
    [1, () => [{ do: 'backup' }, { do: 'change-schema', name: String(random.below(1e6)) }]],
    [1, () => [{ do: 'quorate', command: 'drops KEY' }]],
  ]);
  return [
    ...[
      { do: 'add-teams' },
      { do: 'settle' },
      { do: 'restore-table', name: random.pick(Object.keys(tableRestores)) },
    ],
    ...[{ do: 'await-restore-phase', name: random.pick(Object.keys(restorePhases)) }, ...meanwhile()],
    ...[{ do: 'watch' }, { do: 'settle' }, { do: 'check-table' }, { do: 'compare' }],
  ];
}

/** A member may fail while the cluster returns. */
const drawDisaster = ({ random }: Drawing): Step[] => [
  { do: 'add-logins' },
  ...sometimes(random, 2, { do: 'grow' }),
  ...[{ do: 'back-up-offsite' }, { do: 'wait', seconds: random.pick([0, 15, 70]) }, { do: 'lose-namespace' }],
  ...sometimes(
    random,
    2,
    { do: 'wait', seconds: random.pick([8, 15, 30]) },
    { do: random.pick(['delete-pod', 'kill']), member: memberOf(random) },
  ),
  ...[{ do: 'check-sizes' }, { do: 'compare' }, { do: 'check-logins' }],
];

const drawStarvation = (random: Random): Step => ({
  do: 'starve',
  millicores: random.pick([20, 50, 100]),
  ...(random.below(2) === 0 && { member: memberOf(random) }),
});

/** Operations and faults overlap. Then the faults end, and the cluster must return to what it was. */
function drawOverlap(drawing: Drawing): Step[] {
  const { random } = drawing;
  const window = sometimes(random, 4, { do: 'close-window' });
  const approval = sometimes(random, 6, { do: 'require-approval' });
  const groups = Array.from({ length: 2 + random.below(3) }, () => drawOperation(drawing));
  // Mostly last, so that the operations are under way.
  for (let count = random.pick([0, 1, 1, 1, 1, 1, 2]); count > 0; count--)
    groups.splice(groups.length - random.pick([0, 0, 1, 2]), 0, drawFault(drawing));
  const body = groups.flatMap((steps) => [
    ...steps,
    ...(approval.length > 0 && steps.some(({ spec }) => spec) ? sometimes(random, 2, { do: 'approve' }) : []),
    ...sometimes(random, 2, { do: 'wait', seconds: random.pick([1, 3, 8, 15]) }),
  ]);
  const has = (name: string) => body.some((step) => step.do === name);
  return [
    ...window,
    ...approval,
    ...sometimes(random, 10, { do: 'load' }),
    ...body,
    { do: 'watch' },
    ...sometimes(random, 4, { do: 'settle' }),
    { do: 'compare' },
    ...(has('apply-resources') ? [{ do: 'check-resources' }] : []),
    ...sometimes(random, has('change-schema') ? 1 : 4, { do: 'verify' }),
    ...(has('adopt') ? [{ do: 'check-adoption' }] : []),
    ...(has('stage') ? [{ do: 'check-staging' }] : []),
    ...(has('backup') && !has('restore') && !has('stage') ? [{ do: 'restore-copy' }] : []),
  ];
}

function drawOperation(drawing: Drawing): Step[] {
  const { random, engine, start, byHand } = drawing;
  const command = (lines: string[]): Step => ({
    do: 'quorate',
    command: random.pick(lines),
    member: memberOf(random),
  });
  const soon: Step = { do: 'wait', seconds: random.pick([0, 2, 10]) };
  // The sandbox has no snapshot API, and the older MongoDB has no snapshots.
  const hasSnapshots =
    drawing.reaches.includes('pod') &&
    'snapshotClassName' in (engine.schema.properties?.['backup']?.properties ?? {}) &&
    !(engine.name === 'mongodb' && 'version' in start);
  const hasOwnSecrets = Boolean(start['tls']);
  const secrets = [
    'password',
    'password',
    'app',
    'tls',
    'ca',
    ...(hasOwnSecrets ? ['own-tls', 'own-password'] : []),
  ];
  return choose<() => Step[]>(random, [
    [12, () => [drawEdit(drawing)]],
    [3, () => [drawEdit(drawing), soon, { do: 'revert' }]],
    [1, () => [{ do: 'revert' }]],
    [1, () => [{ do: 'edit', spec: { paused: true } }, ...drawOperation(drawing), soon]],
    [
      1,
      () => [
        { do: 'saturate', seconds: 3 },
        { do: 'await-writes', seconds: 10 },
      ],
    ],
    [drawing.hasWorkload && 6, () => [{ do: 'change-schema', name: String(random.below(1e6)) }]],
    [
      'tenants' in (engine.schema.properties ?? {}) && 4,
      () =>
        [1, 2].flatMap((count) => [{ do: 'apply-resources', name: String(count + random.below(2)) }, soon]),
    ],
    [4, () => [command(commandLines.changing)]],
    [2, () => [command(commandLines.reading)]],
    // An App cannot be restored in place.
    [
      2,
      () => [
        { do: 'backup' },
        ...sometimes(random, 2, { do: random.pick(['restore', 'undo-restore']) }).filter(
          () => engine.name !== 'app',
        ),
      ],
    ],
    [
      hasSnapshots && 3,
      () => [
        { do: 'backup', name: 'snapshot' },
        ...sometimes(random, 4, { do: 'await-backup' }, { do: 'lose-snapshot-data' }),
        ...sometimes(random, 2, { do: random.pick(['restore', 'undo-restore']) }),
      ],
    ],
    [
      hasSnapshots && 2,
      () => [
        { do: 'edit', spec: { backup: { to: { claim: { name: 'backups' } }, type: 'snapshot' } } },
        ...[{ do: 'backup' }, { do: 'await-backup' }, { do: 'edit', spec: { members: 4 } }],
      ],
    ],
    [
      // The archiver needs a PVC that several nodes can mount.
      drawing.reaches.includes('pod') &&
        'continuous' in (engine.schema.properties?.['backup']?.properties ?? {}) &&
        3,
      () => [
        { do: 'edit', spec: merged(companions['backup']?.spec, { backup: { continuous: true } }) },
        ...[{ do: 'backup' }, soon, { do: 'restore', name: random.pick(['pitr', 'earliest']) }],
      ],
    ],
    [
      drawing.reaches.includes('pod') && 3,
      () => [
        {
          do: 'hang-backup',
          name: random.pick(['frozen', 'cut-off', ...(hasSnapshots ? ['unreachable'] : [])]),
          ...(hasSnapshots && random.below(3) > 0 && { spec: { type: 'snapshot' } }),
        },
        // DDL waits for a backup's lock.
        ...(drawing.hasWorkload ? [{ do: 'change-schema', name: String(random.below(1e6)) }] : []),
      ],
    ],
    [engine.name in maskedTables && 2, () => [{ do: 'backup' }, { do: 'stage' }, soon]],
    [
      drawing.reaches.includes('pod') && adoptedEngines.includes(engine.name) && 2,
      () => [{ do: 'adopt' }, { do: 'wait', seconds: random.pick([0, 15, 30, 45, 60]) }],
    ],
    [byHand.length > 0 && 4, () => [{ do: 'by-hand', name: random.pick(byHand), member: memberOf(random) }]],
    [3, () => [{ do: 'delete-secret', name: random.pick(secrets) }]],
    [hasOwnSecrets && 4, () => [{ do: 'renew-secret', name: random.pick(['own-tls', 'own-password']) }]],
    [!('tls' in start) && 2, () => [certificateSteps[drawing.seed % certificateSteps.length] as Step]],
    [hasOwnSecrets && 1, () => [{ do: 'damage-certificate' }]],
    [hasOwnSecrets && 3, () => [{ do: 'expire-certificate' }]],
    ['pod' in start && 2, () => [{ do: 'fail-sidecars' }]],
    [
      'version' in start && engine.name === 'postgres' && 10,
      () => [
        { do: 'upgrade', spec: { version: '17.12', majorUpgrade: random.pick(['logical', 'pg_upgrade']) } },
      ],
    ],
    [('version' in start || 'image' in start) && 10, () => [{ do: 'upgrade', spec: engine.versions.newer }]],
  ])();
}

/** People edit these most. Any other field has the weight 1. */
const popular =
  /^(config|members|size|image|users|tls(\.secret)?$|password|pod\.(resources|sidecars|volumes))/;

function drawEdit({ random, edits }: Drawing): Step {
  const { spec, isBad } = choose(
    random,
    edits.map((edit) => [popular.test(edit.field) ? 5 : 1, edit]),
  );
  return { do: random.below(10) === 0 ? 'apply' : 'edit', spec, ...(isBad && { bad: true }) };
}

const drawPlannedEdit = (drawing: Drawing): Step[] => [
  { ...drawEdit(drawing), do: 'planned-edit' },
  { do: 'compare' },
];

function drawExplainedFault({ random, reaches }: Drawing): Step[] {
  const isPossible = (name: string): boolean => [undefined, ...reaches].includes(faults[name]?.reach);
  const fault = { do: random.pick(explainedFaults.filter(isPossible)), member: memberOf(random) };
  return [{ do: 'time-writes' }, fault, ...end, { do: 'check-incident' }];
}

function drawFault({ random, reaches }: Drawing): Step[] {
  const possible = Object.entries(faults).filter(([, { reach }]) => !reach || reaches.includes(reach));
  const [name, { names }] = choose(
    random,
    possible.map((entry) => [entry[1].weight, entry]),
  );
  const target = names ? { name: random.pick(names) } : { member: memberOf(random) };
  return [{ do: name, ...target }, ...sometimes(random, 6, { do: 'wait', seconds: 8 }, { do: 'heal' })];
}
