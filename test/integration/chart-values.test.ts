import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { QueueKeys } from 'bullmq';
import { values } from '../../deploy/chart/values.ts';
import { defaultLimits } from '../../libs/bus/streams.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { mirrored } from '../../libs/members/steps/actions/mirror.ts';
import { queueName, queuePrefix } from '../../libs/queue/redis.ts';
import {
  autoscaled,
  chart,
  existingServers,
  helm,
  keda,
  render,
  replicated,
  type Workload,
  workloadsOf,
} from '../support/chart.ts';

const workerOf = (objects: KubeObject[]) =>
  workloadsOf(objects).find(({ metadata }) => metadata.name === 'quorate-worker');

describe('the values of the chart', () => {
  test('without the standby has one pod, whose operator finds the bundled servers beside it', async () => {
    const [only, ...others] = workloadsOf(await render({ standby: { enabled: false } }));
    assert.deepEqual([only?.metadata.name, only?.spec.replicas, others], ['quorate-operator', 1, []]);
    const containers = only?.spec.template.spec.containers ?? [];
    assert.deepEqual(
      containers.map(({ name }) => name),
      ['operator', 'nats', 'redis'],
    );
    const urls = containers[0]?.env?.filter(({ name }) => name.endsWith('_URL')).map(({ value }) => value);
    assert.deepEqual(urls, ['nats://127.0.0.1:4223', 'redis://127.0.0.1:6379']);
  });

  test('requires no anti-affinity for GKE Autopilot, and opens the ambient tunnel only on request', async () => {
    for (const size of ['small', 'replicated']) {
      const usual = JSON.stringify(await render({ size }));
      const changed = JSON.stringify(
        await render({ size, requiredAntiAffinity: false, networkPolicies: { istioAmbient: true } }),
      );
      const found = (text: string) => [
        /"requiredDuringScheduling\w+":\[/.test(text),
        text.includes('"port":15008'),
      ];
      assert.deepEqual(
        [found(usual), found(changed)],
        [
          [true, false],
          [false, true],
        ],
      );
    }
  });

  test('has a node agent only on request, whose account can do no more than read pods', async () => {
    const ofAgent = async (given: object) =>
      (await render(given)).filter(({ metadata }) => metadata.name.endsWith('-node-agent'));
    assert.deepEqual(await ofAgent({}), []);
    const objects = await ofAgent({ nodeAgent: { enabled: true, namespace: 'kube-system' } });
    const of = (wanted: string) => objects.find(({ kind }) => kind === wanted) ?? assert.fail(wanted);
    assert.equal(of('DaemonSet').metadata.namespace, 'kube-system');
    assert.deepEqual(of('ClusterRole')['rules'], [
      { apiGroups: [''], resources: ['pods'], verbs: ['list', 'watch'] },
    ]);
    assert.deepEqual(of('ClusterRoleBinding')['subjects'], [
      {
        kind: 'ServiceAccount',
        name: 'quorate-node-agent',
        namespace: of('ServiceAccount').metadata.namespace,
      },
    ]);
  });

  test('has a standby with its own servers, and a Lease that depends only on the bundled servers', async () => {
    const leaseOf = async (given: object) =>
      workloadsOf(await render(given)).flatMap(({ metadata, spec }) => {
        const settings =
          spec.template.spec.containers[0]?.env?.filter(({ name }) => /_LEASE_/.test(name)) ?? [];
        return settings.length > 0 ? [metadata.name, ...settings.map(({ value }) => value)].join(' ') : [];
      });
    const beside = '127.0.0.1:4223,127.0.0.1:6379';
    assert.deepEqual(await leaseOf({}), [
      `quorate-operator main ${beside}`,
      `quorate-standby standby ${beside}`,
    ]);
    assert.deepEqual(await leaseOf({ ...replicated, redis: existingServers.redis }), [
      'quorate-worker shared quorate-nats:4222',
      'quorate-standby standby 127.0.0.1:4223',
    ]);
    assert.deepEqual(await leaseOf({ ...replicated, ...existingServers }), []);
    assert.doesNotMatch(JSON.stringify(workloadsOf(await render({})).at(-1)), /persistentVolumeClaim/);
  });

  test('keeps the history on a volume that survives container restarts, by default a PVC that survives the pod', async () => {
    const volumeOfStore = async (values: object) => {
      const objects = await render(values);
      const folder = /store_dir: ([\w/]+)/.exec(JSON.stringify(objects))?.[1];
      const pod = workloadsOf(objects)[0]?.spec.template.spec;
      const mounts = pod?.containers.find(({ name }) => name === 'nats')?.volumeMounts;
      const mount = mounts?.find(({ mountPath }) => mountPath === folder);
      return pod?.volumes?.find(({ name }) => name === mount?.name) ?? {};
    };
    assert.ok('persistentVolumeClaim' in (await volumeOfStore({})));
    assert.ok('emptyDir' in (await volumeOfStore({ nats: { persistence: { enabled: false } } })));
  });

  test('gives the operator the settings of a worker, and the same roles and PVC in both sizes', async () => {
    const [small = [], large = []] = await Promise.all(
      [{}, replicated].map((size) =>
        render({ ...size, redis: existingServers.redis, kubes: { enabled: true } }),
      ),
    );
    const kept = (objects: KubeObject[]) => objects.filter(({ kind }) => /(Role|Claim)$/.test(kind));
    assert.deepEqual(kept(small), kept(large));
    const settingsOf = (workload?: Workload) =>
      workload?.spec.template.spec.containers[0]?.env?.filter(
        ({ name }) => !/^(NATS_URL|QUORATE_LEASE_)/.test(name),
      );
    assert.deepEqual(settingsOf(workloadsOf(small)[0]), settingsOf(workerOf(large)));
  });

  test('replicated, has two of each service and starts new pods before stopping old ones', async () => {
    const workloads = workloadsOf(await render(replicated));
    for (const service of ['watcher', 'worker', 'observer']) {
      const spec = workloads.find(({ metadata }) => metadata.name === `quorate-${service}`)?.spec;
      assert.deepEqual([spec?.replicas, spec?.strategy?.type], [2, 'RollingUpdate'], service);
    }
  });

  test('sizes the bundled NATS for the stream limits, within its PVC', async () => {
    const objects = await render({});
    const config = objects.find(({ kind }) => kind === 'ConfigMap')?.['data'] as {
      'nats.conf': string;
    };
    const [, megabytes] = /max_file_store: (\d+)MB/.exec(config['nats.conf']) ?? [];
    const reserved = Object.values(defaultLimits).reduce((sum, { maxBytes }) => sum + maxBytes, 0);
    assert.ok(Number(megabytes) * 1024 ** 2 >= reserved);
    assert.equal(values.parse({}).nats.persistence.size, '4Gi');
    assert.ok(Number(megabytes) < 4 * 1024);
  });

  test('changes NATS persistence only through mutable fields', async () => {
    const persistence = { size: '5Gi', storageClass: 'fast', chown: false };
    const [on, off, other] = await Promise.all(
      [{}, { enabled: false }, persistence].map((each) =>
        render({ ...replicated, nats: { persistence: each } }),
      ),
    );
    const claims = [on, off, other].map((objects = []) =>
      objects.filter(({ kind }) => kind === 'PersistentVolumeClaim').map(({ metadata }) => metadata.name),
    );
    assert.deepEqual(claims, [['quorate-nats'], [], ['quorate-nats']]);
    // The API refuses any change of a StatefulSet's other fields.
    const fixed = [on, off, other].map((objects = []) => {
      const nats = workloadsOf(objects).find(({ metadata }) => metadata.name === 'quorate-nats');
      const { template, replicas, ...rest } = nats?.spec ?? assert.fail('there is no NATS');
      return rest;
    });
    assert.deepEqual(fixed, [fixed[0], fixed[0], fixed[0]]);
  });

  test("honours the first chart's values: replicas choose the size, and Redis may have a PVC", async () => {
    const names = async (given: object, kind: string) =>
      (await render(given)).flatMap((each) => (each.kind === kind ? each.metadata.name : []));
    assert.ok((await names({ worker: { replicas: 3 } }, 'Deployment')).includes('quorate-worker'));
    assert.ok(
      !(await names({ size: 'small', worker: { replicas: 3 } }, 'Deployment')).includes('quorate-worker'),
    );
    const stored = {
      redis: { persistence: { enabled: true } },
      nats: { persistence: { existingClaim: 'mine' } },
    };
    assert.deepEqual(await names(stored, 'PersistentVolumeClaim'), ['quorate-redis']);
    assert.match(JSON.stringify(await render(stored)), /"claimName":"mine"/);
  });

  test('lets workers exec in pods only if enabled', async () => {
    const mayRun = async (worker: object) =>
      (await render({ worker })).flatMap(({ kind, metadata, rules = [] }) =>
        (rules as { resources?: string[] }[]).some(({ resources }) => resources?.includes('pods/exec'))
          ? [`${kind} ${metadata.name}`]
          : [],
      );
    assert.deepEqual(await mayRun({}), []);
    assert.deepEqual(await mayRun({ exec: true }), ['ClusterRole quorate-quorate-worker']);
  });

  test('samples usage unless disabled, and measures PVCs if workers may exec', async () => {
    const sampling = async (given: object) => {
      const objects = await render(given);
      const environment = workloadsOf(objects)[0]?.spec.template.spec.containers[0]?.env ?? [];
      const settings = environment
        .filter(({ name }) => name.startsWith('QUORATE_USAGE'))
        .map(({ value }) => value);
      return [...settings, JSON.stringify(objects).includes('metrics.k8s.io')];
    };
    assert.deepEqual(await sampling({ worker: { exec: true } }), ['900000', 'true', true]);
    assert.deepEqual(await sampling({ usage: { everyMinutes: 0 } }), ['0', false]);
  });

  test('lets a drain evict the pods of a service that is not ready', async () => {
    const budgets = (await render(replicated)).filter(({ kind }) => kind === 'PodDisruptionBudget');
    assert.deepEqual(
      budgets.map(({ spec }) => Object(spec).unhealthyPodEvictionPolicy),
      ['AlwaysAllow', 'AlwaysAllow', 'AlwaysAllow'],
    );
  });

  test('keeps Users from borrowing Secrets in every namespace, unless that is turned off', async () => {
    const bindingIn = (objects: KubeObject[]) =>
      objects.find(
        ({ kind, metadata }) => kind.endsWith('PolicyBinding') && metadata.name.endsWith('-user-secrets'),
      )?.['spec'];
    const everywhere = { policyName: 'quorate-quorate-user-secrets', validationActions: ['Deny'] };
    const namespaceSelector = { matchLabels: { tenant: 'true' } };
    assert.deepEqual(bindingIn(await render({})), everywhere);
    assert.deepEqual(
      bindingIn(await render({ policies: { requireTls: true, namespaceSelector } })),
      everywhere,
    );
    assert.equal(bindingIn(await render({ policies: { forbidBorrowedSecrets: false } })), undefined);
  });

  test('refuses a Kubernetes without admission policies', async () => {
    await assert.rejects(render({}, '1.29.15'), /requires kubeVersion: >=1\.30/);
  });

  test('installs no server if an existing one is given, and reads its credentials from Secrets', async () => {
    const objects = await render({ ...existingServers, ...replicated });
    assert.deepEqual(
      workloadsOf(objects).map(({ kind }) => kind),
      ['Deployment', 'Deployment', 'Deployment'],
    );
    const worker = workerOf(objects);
    const [container] = worker?.spec.template.spec.containers ?? [];
    const environment = Object.fromEntries(
      (container?.env ?? []).map(({ name, value, valueFrom }) => [name, value ?? valueFrom?.secretKeyRef]),
    );
    assert.deepEqual(environment, {
      NODE_COMPILE_CACHE: '/app/compiled',
      NODE_COMPILE_CACHE_PORTABLE: '1',
      MALLOC_ARENA_MAX: '1',
      LOG_LEVEL: 'info',
      QUORATE_KUBE: 'local',
      QUORATE_KUBE_REQUESTS_PER_SECOND: '200',
      QUORATE_KUBE_BURST: '400',
      QUORATE_HTTP_PORT: '8080',
      QUORATE_CONCURRENCY: '20',
      QUORATE_USAGE_MS: '900000',
      // Backup pods run the worker's image.
      QUORATE_IMAGE: container?.image,
      QUORATE_NAMESPACE: 'quorate',
      QUORATE_CLUSTER_DOMAIN: 'cluster.local',
      QUORATE_CLUSTER_WIDE: 'all',
      NATS_URL: 'tls://nats-1.example,tls://nats-2.example:4223',
      NATS_USER: { name: 'nats-login', key: 'user' },
      NATS_PASSWORD: { name: 'nats-login', key: 'password' },
      NATS_CREDS: '/etc/quorate/nats-auth/creds',
      NATS_CA: '/etc/quorate/nats-tls/ca.crt',
      NATS_CERT: '/etc/quorate/nats-tls/tls.crt',
      NATS_KEY: '/etc/quorate/nats-tls/tls.key',
      REDIS_URL: 'rediss://redis.example:6380',
      REDIS_USERNAME: { name: 'redis-login', key: 'user' },
      REDIS_PASSWORD: { name: 'redis-login', key: 'password' },
      REDIS_CA: '/etc/quorate/redis-tls/ca.crt',
    });
    const volumes = worker?.spec.template.spec.volumes?.map(({ name, secret }) => [name, secret?.secretName]);
    assert.deepEqual(volumes, [
      ['nats-auth', 'nats-login'],
      ['nats-tls', 'nats-tls'],
      ['redis-tls', 'redis-tls'],
    ]);
  });

  test('with KEDA, scales the workers by queue length', async () => {
    const listName = new QueueKeys(queuePrefix).toKey(queueName('local'), 'prioritized');
    const bundled = await render(autoscaled, '1.30.0', keda);
    const existing = await render({ ...existingServers, ...autoscaled }, '1.35.0', keda);
    const trigger = (objects: KubeObject[]) => {
      const spec = objects.find(({ kind }) => kind === 'ScaledObject')?.['spec'];
      return (spec as { triggers: unknown[] } | undefined)?.triggers[0];
    };
    const metadata = { listName, listLength: '20' };
    assert.deepEqual(trigger(bundled), {
      type: 'redis',
      metadata: { ...metadata, address: 'quorate-redis.quorate.svc:6379', enableTLS: 'false' },
      authenticationRef: { name: 'quorate-redis' },
    });
    assert.deepEqual(trigger(existing), {
      type: 'redis',
      metadata: { ...metadata, address: 'redis.example:6380', enableTLS: 'true' },
      authenticationRef: { name: 'quorate-redis' },
    });
    const authentication = existing.find(({ kind }) => kind === 'TriggerAuthentication');
    assert.deepEqual(authentication?.['spec'], {
      secretTargetRef: [
        { parameter: 'ca', name: 'redis-tls', key: 'ca.crt' },
        { parameter: 'password', name: 'redis-login', key: 'password' },
        { parameter: 'username', name: 'redis-login', key: 'user' },
      ],
    });
  });

  test('leaves the number of workers to the autoscaler', async () => {
    const scalers = ['HorizontalPodAutoscaler', 'ScaledObject'];
    for (const [apis, given, wanted] of [
      [[], replicated, []],
      [[], autoscaled, ['HorizontalPodAutoscaler']],
      [keda, autoscaled, ['ScaledObject']],
      [
        keda,
        { ...replicated, worker: { autoscaling: { enabled: true, kind: 'hpa' } } },
        ['HorizontalPodAutoscaler'],
      ],
    ] as const) {
      const objects = await render(given, '1.35.0', [...apis]);
      const found = objects.flatMap(({ kind }) => (scalers.includes(kind) ? [kind] : []));
      assert.deepEqual(found, wanted);
      assert.equal(workerOf(objects)?.spec.replicas, wanted.length > 0 ? undefined : 2);
    }
  });

  test('prints next steps with the names of this release', async () => {
    const notes = async (...set: string[]) => {
      const install = ['install', 'mine', chart, '--namespace', 'here', '--dry-run=client'];
      return (await helm([...install, ...set])).split('NOTES:')[1] ?? '';
    };
    const small = await notes();
    assert.match(small, /--namespace here rollout status statefulset\/mine-operator/);
    assert.match(small, /--namespace here exec statefulset\/mine-operator -- quorate status/);
    assert.match(small, /"helm uninstall" leaves all clusters.*\sare no longer reconciled/);
    const plain = await notes('--set', 'size=replicated');
    assert.match(plain, /--namespace here rollout status deployment\/mine-worker/);
    assert.match(plain, /quorate replay --all --since 7d/);
    assert.match(plain, /mine-standby takes over/);
    assert.match(await notes('--set', 'size=replicated,standby.enabled=false'), /NATS and Redis are bundled/);
    const reported = await notes(
      '--set',
      'size=replicated,namespaces={there,elsewhere},nats.url=nats://x,redis.url=redis://x',
    );
    assert.match(reported, /<<EOF\n {2}apiVersion: .+\n {2}kind: EtcdCluster\n[^$]+\n {4}size: 3\n {2}EOF\n/);
    assert.match(reported, /kubectl get etcd --namespace there/);
    assert.doesNotMatch(reported, /bundled/);
  });

  test('makes a release for chosen clusters, which shares no queue with the first', async () => {
    assert.match(JSON.stringify(await render({ channel: 'next' })), /"QUORATE_CHANNEL","value":"next"/);
    await assert.rejects(render({ ...existingServers, channel: 'next' }), /kubeId/);
  });

  test('rejects an invalid value by name', async () => {
    for (const [set, complaint] of [
      ['worker.replicas=many', /worker\/replicas|worker\.replicas/],
      ['wroker.replicas=3', /wroker/],
      ['nats.tls.existingsecret=x', /existingsecret/],
      ['size=huge', /size/],
      ['size=small,worker.autoscaling.enabled=true', /set size=replicated, too/],
      ['logLevel=loud', /logLevel/],
      ['kubeId=Not_An_Id', /kubeId/],
      ['worker.autoscaling.kind=magic', /kind/],
      ['redis.url=redis://:secret@redis', /redis\/url|redis\.url/],
      ['nats.url=http://nats', /nats\/url|nats\.url/],
      ['nats.auth.existingSecret=login', /set nats\.url, too/],
    ] as const) {
      await assert.rejects(helm(['template', 'quorate', chart, '--set', set]), complaint, set);
    }
    assert.ok(await helm(['template', 'quorate', chart, '--set', 'global.anything=goes']));
  });
});

test('imageMirror has every image of the chart, under the name that the worker would give it', async () => {
  const imageMirror = 'mirror.example:5000/all';
  const imagesIn = (text: string): string[] =>
    [...text.matchAll(/"image":"([^"]+)"/g)].map(([, image = '']) => image);
  const own = {
    image: { repository: 'own.example:5000/quorate' },
    nats: { image: { repository: 'nats' } },
    redis: { image: { repository: `${imageMirror}/redis` } },
  };
  for (const given of [{ console: { enabled: true } }, own]) {
    const plain = JSON.stringify(workloadsOf(await render(given)));
    const changed = JSON.stringify(workloadsOf(await render({ ...given, imageMirror })));
    assert.notDeepEqual(imagesIn(plain), []);
    assert.deepEqual(
      imagesIn(changed),
      imagesIn(plain).map((image) => mirrored(image, imageMirror)),
    );
    assert.ok(changed.includes(`"QUORATE_IMAGE_MIRROR","value":"${imageMirror}"`));
  }
});
