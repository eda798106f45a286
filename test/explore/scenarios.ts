import type { Fields } from './checks/objects.ts';
import { type Engine, engineOf, merged, withoutLogin, withoutTls } from './engines.ts';
import type { History } from './history.ts';
import type { Step } from './step.ts';
import { reachingCanaries } from './workloads/canaries.ts';
import { teamWorkloads } from './workloads/teams.ts';

/** `--scenario`: written histories that are alike for every engine. */

/** `start` chooses a mode of the engine. */
type Scenario = (engine: Engine, start: Fields) => Omit<History, 'engine'>[];

const settle: Step = { do: 'settle' };
const when = (condition: unknown, ...steps: Step[]): Step[] => (condition ? steps : []);
const has = ({ schema }: Engine, field: string): boolean => field in (schema.properties ?? {});
const change = (spec: Fields): Step => ({ do: 'change', spec });
const onLeader = (fault: string, ...then: Step[]): Step[] => [
  { do: fault, member: 'leader' },
  ...then,
  settle,
];
const quorate = (command: string): Step => ({ do: 'quorate', command, member: 'follower', seconds: 900 });

/** The clients read their Secret from the API, and need not wait for a kubelet. */
const quickTls = { clientGracePeriod: '10s' };

/** The sizes to scale out to and back to, and that of a restored copy. */
function sizesOf({ name }: Engine, start: Fields): Record<'more' | 'back' | 'copy', Fields> {
  if (start['shards'] === 1) return { more: { replicas: 3 }, back: { replicas: 2 }, copy: { replicas: 0 } };
  if (name === 'redis') return { more: { shards: 4 }, back: { shards: 3 }, copy: { replicas: 0 } };
  const size = (count: number): Fields => ({ [name === 'etcd' ? 'size' : 'members']: count });
  return { more: size(4), back: size(3), copy: size({ nats: 3, app: 3, kafka: 2, cassandra: 2 }[name] ?? 1) };
}

const restored = (engine: Engine, start: Fields): Step => ({
  do: 'restore-copy',
  spec: sizesOf(engine, start).copy,
});

/** A copy of these takes minutes of both cores. The lifecycle restores them. */
const slowToRestore = ['cassandra', 'kafka', 'mysql', 'mongodb', 'zookeeper'];

/** A new JVM spends seconds on TLS handshakes, and each further member of Cassandra takes a minute to join. */
const lighter: Record<string, Fields> = {
  cassandra: { ...withoutTls('cassandra'), members: 1 },
  kafka: withoutTls('kafka'),
  zookeeper: withoutTls('zookeeper'),
};

const timedStart = (name: string): Fields => ({
  ...lighter[name],
  ...(name === 'cassandra' && { members: 3 }),
});

const explained = (fault: Step, seconds: number): Step[] => [
  ...[{ do: 'time-writes' }, fault, { do: 'wait', seconds }],
  ...[{ do: 'heal' }, settle, { do: 'check-incident' }],
];

const smokeSteps = ({ name, uid }: Engine): Step[] => [
  ...when(uid, {
    do: 'expect',
    command: 'kubectl exec MEMBER -- cat /proc/1/status',
    matches: `Uid:\\s+${uid}\\s`,
  }),
  ...onLeader(name === 'cassandra' ? 'recreate' : 'delete-pod'),
  ...[{ do: 'backup' }, settle],
];

const valkey = { image: 'docker.io/valkey/valkey', version: '9.1.0' };

/** What people choose today. `null` is Quorate's default. */
const currentVersions: Record<string, Fields[]> = {
  mysql: [{ version: '9.7.4' }],
  mongodb: [{ version: '8.3.7' }],
  redis: [{ version: '8.8.0' }, valkey],
  postgres: [{ version: '18.6' }],
  etcd: [{ version: null }],
  nats: [{ version: null }],
};

function onClass({ name }: Engine, storageClassName: string): Fields {
  const claim = { storageClassName };
  if (name === 'etcd') return { pod: { persistentVolumeClaimSpec: claim } };
  return name === 'mysql'
    ? { volumeClaimTemplate: { spec: claim } }
    : { storage: { class: storageClassName } };
}

const withVolumeOf = (name: string, size: string): Fields =>
  name === 'mysql'
    ? { volumeClaimTemplate: { spec: { resources: { requests: { storage: size } } } } }
    : { storage: { size } };

const nodeLost = (returns: boolean): Step[] => [
  ...onLeader('drain', { do: 'watch' }),
  ...['delete-node', 'taint-node'].flatMap((fault) =>
    onLeader(fault, { do: returns ? 'await-ready' : 'watch' }),
  ),
];

/** NATS cannot serve with and without TLS at once. */
const switchesTls = (engine: Engine): boolean => has(engine, 'tls') && engine.name !== 'nats';

function smoke(engine: Engine, mode: Fields): Omit<History, 'engine'> {
  const { name } = engine;
  const steps = [...smokeSteps(engine), ...when(!slowToRestore.includes(name), restored(engine, mode))];
  return { namespace: 'restricted', start: lighter[name] ?? {}, steps };
}

export const scenarios: Record<string, Scenario> = {
  smoke: (engine, mode) => [smoke(engine, mode)],

  /** G21. Of the examples, only those of etcd and MySQL say more than they must. Quorate cannot encrypt an App's traffic. */
  defaults: ({ name }) => [
    {
      start: {
        tls: null,
        password: null,
        ...(name === 'etcd' && { pod: { persistentVolumeClaimSpec: null } }),
      },
      steps: [
        { do: 'probe-as-stranger' },
        ...onLeader('isolate-with-clients'),
        ...onLeader('delete-all-pods'),
        ...[{ do: 'power-off-all' }, settle],
        ...[{ do: 'recreate' }, settle],
        // Last, because the engines share the power cut by taking the same steps until then.
        ...when(name !== 'app', { do: 'capture-traffic' }),
      ],
    },
  ],

  /** Every credential is replaced while clients write. The backup of before must still restore. */
  rotation: (engine, mode) =>
    engine.name === 'app'
      ? []
      : [
          {
            start: {
              rotation: { gracePeriod: '10s' },
              ...(engine.name === 'postgres' && { pooler: {} }),
              ...(engine.name === 'etcd' && { password: {} }),
            },
            steps: [
              ...[{ do: 'backup' }, settle, { do: 'rotate' }, settle],
              ...when(!slowToRestore.includes(engine.name), restored(engine, mode)),
              ...[{ do: 'backup' }, settle],
            ],
          },
        ],

  /** etcd, Redis and App do without PVCs in ways of their own. */
  'throw-away'({ name }) {
    const noPvc = {
      do: 'expect',
      command: 'kubectl get pvc --selector SELECTOR --output json',
      matches: '"items": \\[\\]',
    };
    const isReported = {
      do: 'expect',
      command: 'kubectl get RESOURCE --output json',
      matches: '"reason": "StartingEmpty"',
    };
    const steps = [
      ...onLeader('delete-pod'),
      ...[quorate('restart KEY --yes'), settle, noPvc],
      ...[{ do: 'lose-all-data' }, settle, isReported, noPvc],
    ];
    return ['etcd', 'redis', 'app'].includes(name)
      ? []
      : [{ start: { persistence: false, members: 3 }, steps }];
  },

  /** For the variants of the nodes. Members name each other by address when one leaves. */
  'scale-in'(engine, mode) {
    const { start, steps, ...rest } = smoke(engine, mode);
    const { more, back } =
      engine.name === 'cassandra' ? { more: { members: 2 }, back: { members: 1 } } : sizesOf(engine, mode);
    return [{ ...rest, start, steps: [change(more), change(back), ...steps] }];
  },

  versions: (engine, mode) =>
    (currentVersions[engine.name] ?? []).map((start) => ({
      start,
      steps: [...smokeSteps(engine), restored(engine, mode)],
    })),

  /** What docs/reference/databases.md says of every engine. */
  lifecycle(engine, start) {
    const { name, versions, config } = engine;
    const { more, back } = sizesOf(engine, start);
    const waivers = Object.fromEntries(Object.keys(withoutTls(name)).map((field) => [field, null]));
    const steps = [
      change(more),
      ...onLeader('kill', { do: 'wait', seconds: 5 }),
      ...onLeader('delete-pvc'),
      change(back),
      change(
        merged(versions.newer, { pod: { labels: { team: 'shop' } } }, config && { config: config.good[1] }),
      ),
      ...[{ do: 'backup' }, settle, restored(engine, start)],
      ...when(switchesTls(engine), change({ ...waivers, tls: quickTls })),
      ...onLeader('delete-all-pods'),
      ...[{ do: 'recreate' }, settle],
    ];
    return [{ start: { ...versions.older, ...(switchesTls(engine) && withoutTls(name)) }, steps }];
  },

  daily: ({ name, switchesOver }) => [
    {
      steps: [
        ...when(switchesOver, quorate('switchover KEY MEMBER --yes'), settle),
        ...[quorate('restart KEY --yes'), settle],
        ...[quorate('stop KEY --yes'), quorate('start KEY --yes'), settle],
        // An App's members have fixed names, and each its own data.
        ...when(
          name !== 'app',
          quorate('replace --yes MEMBER'),
          settle,
          { do: 'backup' },
          settle,
          { do: 'restore' },
          settle,
        ),
        { do: 'drill' },
      ],
    },
  ],

  /** The second round finds the roles and the Secrets that the first has left. */
  logins(engine, mode) {
    const declare = { do: 'declare-logins' };
    const steps = [declare, ...onLeader('delete-pod'), { do: 'backup' }, settle, restored(engine, mode)];
    return has(engine, 'users') ? [{ steps: [...steps, change({ users: [] }), declare, settle] }] : [];
  },

  /** The writes after the backup are those that only an archive has. */
  disaster: () => [
    {
      production: true,
      steps: [
        ...[{ do: 'add-logins' }, { do: 'load' }, { do: 'grow' }, { do: 'heal' }, { do: 'back-up-offsite' }],
        ...[{ do: 'wait', seconds: 75 }, { do: 'lose-namespace' }],
        ...[{ do: 'check-sizes' }, settle, { do: 'check-logins' }],
      ],
    },
  ],

  /** A tenant gets its table back: undisturbed, and with an interruption in each phase. */
  'partial-restore'({ name }) {
    const round = (kind: string, ...steps: Step[]): Step[] => [
      { do: 'restore-table', name: kind },
      ...steps,
      settle,
      { do: 'check-table' },
    ];
    const at = (phase: string, step: Step): Step[] => [{ do: 'await-restore-phase', name: phase }, step];
    const kill = { do: 'kill-restore-pod' };
    const steps = [
      ...[{ do: 'add-teams', name: '50' }, settle, ...round('dropped')],
      ...round(
        'replace',
        ...at('check', kill),
        ...at('recover', { do: 'churn-workers' }),
        ...at('load', { do: 'delete-pod', member: 'leader' }),
        ...at('compare', kill),
      ),
      ...round('database-replace', ...at('recover', { do: 'wait', seconds: 12 }), kill, ...at('load', kill)),
    ];
    return name in teamWorkloads ? [{ steps }] : [];
  },

  /** The timeline has the times of a table of 1 GiB. Its phase `Restoring` is a restore of the whole cluster. */
  'partial-restore-time': ({ name }) =>
    name in teamWorkloads
      ? [
          {
            start: { members: 1, ...withVolumeOf(name, '12Gi') },
            steps: [
              { do: 'add-teams', name: '1024' },
              settle,
              { do: 'restore-table', name: 'beside' },
              { do: 'check-table' },
            ],
          },
        ]
      : [],

  /** Every history has the canaries. This one takes the operations that work inside a database, without waiting for a draw. */
  canaries({ name }) {
    const steps = [
      ...[{ do: 'apply-resources', name: '1' }, settle, { do: 'check-resources' }, { do: 'verify' }],
      ...[{ do: 'backup' }, settle, { do: 'check-staging' }, { do: 'drill' }],
    ];
    if (name !== 'postgres') return name in reachingCanaries ? [{ steps }] : [];
    const upgrades = ['logical', 'pg_upgrade'].map((majorUpgrade) => ({
      start: { version: '15.18', members: 2 },
      steps: [{ do: 'upgrade', spec: { version: '17.12', majorUpgrade } }, settle, { do: 'verify' }],
    }));
    return [{ start: { pooler: {} }, steps }, ...upgrades];
  },

  secrets(engine, mode) {
    const { name } = engine;
    const password = (secret: string): Fields =>
      name === 'mysql'
        ? { rootPasswordSecret: { name: secret } }
        : { password: { secret }, allowUnauthenticated: null };
    const isOptional = ['etcd', 'nats', 'zookeeper', 'redis'].includes(name);
    const steps = [
      ...['own-password', 'other-password'].map((secret) => change(password(secret))),
      ...onLeader('delete-pvc'),
      ...[{ do: 'renew-secret', name: 'own-tls' }, { do: 'backup' }, settle, restored(engine, mode)],
      // Redis keeps its password.
      ...when(isOptional && name !== 'redis', change(withoutLogin(name))),
      ...when(switchesTls(engine), change(withoutTls(name))),
    ];
    const start = { tls: { secret: 'own-tls', ...quickTls }, ...withoutLogin(name) };
    return ['app', 'kafka'].includes(name) ? [] : [{ start, steps }];
  },

  /** In each round a member keeps its connections open, and serves nobody. */
  clients: ({ name }) => [
    {
      start: name === 'postgres' ? { pooler: {} } : {},
      steps: ['isolate-from-peers', 'freeze'].flatMap((fault) =>
        onLeader(fault, { do: 'watch', seconds: 25 }),
      ),
    },
  ],
  nodes: (engine) => [
    {
      start: onClass(engine, 'local'),
      steps: [
        ...['power-off', 'partition'].flatMap((fault) => onLeader(fault, { do: 'watch' })),
        ...nodeLost(engine.name !== 'app'),
      ],
    },
  ],

  /** Check 9, for each fault of one pod. The members of an App need not reach each other, and only its own probes tell of its disk. */
  incidents: ({ name }) => [
    {
      start: timedStart(name),
      steps: [
        ...['kill', 'delete-pod', 'evict'].flatMap((fault) => explained({ do: fault, member: 'leader' }, 5)),
        ...['oom-kill', 'delete-pvc'].flatMap((fault) => explained({ do: fault, member: 'follower' }, 5)),
        ...explained({ do: 'isolate-pod', member: 'follower' }, 25),
        ...['freeze', ...(name === 'app' ? [] : ['isolate-from-peers', 'hang-disk'])].flatMap((fault) =>
          explained({ do: fault, member: 'leader' }, 35),
        ),
      ],
    },
  ],

  /** The same for two nodes in turn, which `--parallel` clusters share. */
  'node-incidents': ({ name }) => [
    {
      start: timedStart(name),
      steps: [1, 2].flatMap((node) => explained({ do: 'power-off', node }, node === 1 ? 60 : 25)),
    },
  ],

  /** For `--set size=replicated`. The clusters of `--parallel` share the workers, which come, go and die during each operation. */
  workers(engine, mode) {
    const { more, back } = sizesOf(engine, mode);
    const rounds = [
      [change(more), change(back)],
      [quorate('restart KEY --yes'), settle],
      [...onLeader('delete-pod'), { do: 'backup' }, settle],
    ];
    const steps = rounds.flatMap((each) => [{ do: 'churn-workers' }, ...each, { do: 'check-workers' }]);
    return [{ start: timedStart(engine.name), steps: [...steps, quorate('workers')] }];
  },

  'network-volumes': (engine) => [{ start: onClass(engine, 'network'), steps: nodeLost(true) }],

  /** An App's members are never replaced. */
  zone: ({ name }) => [
    name === 'app'
      ? { steps: onLeader('lose-zone', { do: 'watch' }) }
      : { start: { replaceAfter: '1m' }, steps: onLeader('lose-zone', { do: 'await-ready' }) },
  ],

  'node-pool': ({ name }) => [
    {
      start: name === 'postgres' ? { pooler: {} } : timedStart(name),
      steps: [{ do: 'upgrade-node-pool' }, settle],
    },
  ],
};

/** The slowest begin first, so that none is left to run alone at the end. */
const slowness = (name: string): number => slowToRestore.toReversed().indexOf(name);

export function historiesOf(scenario: string, engines: string[]): { title: string; history: History }[] {
  const build = scenarios[scenario];
  if (!build) throw new Error(`there is no scenario ${scenario}: ${Object.keys(scenarios).join(', ')}`);
  return engines
    .toSorted((a, b) => slowness(b) - slowness(a))
    .flatMap((engine) =>
      (engine === 'redis' ? [{}, { shards: 1, replicas: 2 }] : [{}])
        .flatMap((mode) =>
          build(engineOf(engine), mode).map((each) => ({
            engine,
            ...each,
            start: { ...mode, ...each.start },
          })),
        )
        .map((history, index) => ({
          title: `${engine} ${scenario}${index > 0 ? ` ${index + 1}` : ''}`,
          history,
        })),
    );
}
