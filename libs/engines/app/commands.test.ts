import assert from 'node:assert/strict';
import { test } from 'node:test';
import { QuorateError } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { resourceTypes } from '../../kube/object.ts';
import { anyProgram } from '../../members/simulator/any-program.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import type { Plan } from '../../reconciler/contract.ts';
import { engine } from './index.ts';
import { appResource, appSpec } from './resource.ts';

const key = { engine: 'app', namespace: 'default', name: 'example' };

/** A simulated App with three members, whose commands return `answer`. */
function world(answer: (member: string, question: string) => { exitCode: number; output: string }) {
  const type = resourceTypeOf(appResource);
  const node = simulatedNode('app', {
    ...anyProgram(),
    exec: ({ name }, [question = '']) => answer(name, question),
  });
  const { kube } = node;
  let spec = appSpec.parse({ image: 'db:1', role: ['role'], leave: ['leave'] });
  const metadata = { namespace: key.namespace, name: key.name, uid: 'uid' };
  kube.put(type, { apiVersion: 'quorate.io/v1alpha1', kind: 'App', metadata, spec });
  const { signal } = new AbortController();
  async function pass(): Promise<{ plan: Plan; roles: Record<string, string> | undefined }> {
    const resource = await kube.get(type, key.namespace, key.name);
    const facts = await engine.observe({ key, kube, resource, signal });
    const plan = engine.plan(spec, facts, node.nowMs());
    for (const { step, args } of plan.steps) await engine.steps[step]?.(args, { key, kube, signal });
    return { plan, roles: engine.roles?.(facts) };
  }
  return {
    pods: () => kube.kept(resourceTypes.pod).map((pod) => pod.metadata.name),
    edit(change: Partial<typeof spec>) {
      spec = { ...spec, ...change };
      for (const resource of kube.kept(type)) resource['spec'] = spec;
    },
    /** Reconciles, advancing the time, until a plan has this reason. */
    async until(reason: string, seen: (plan: Plan) => void = () => {}) {
      for (let count = 0; count < 60; count++) {
        node.tick();
        const passed = await pass();
        seen(passed.plan);
        if (passed.plan.reason === reason && passed.plan.steps.length === 0) return passed;
      }
      throw new Error(`never ${reason}`);
    },
  };
}

const degraded = ({ status }: Plan) => status?.conditions.find(({ type }) => type === 'Degraded');

const roleOf = (member: string) => ({
  exitCode: 0,
  output: `a warning\n${member.endsWith('-1') ? 'primary' : 'replica'}\n`,
});

test('members report their roles, and the primary is restarted last', async () => {
  const { until, edit } = world((member, question) =>
    question === 'role' ? roleOf(member) : { exitCode: 0, output: '' },
  );
  const { roles } = await until('Healthy');
  assert.deepEqual(roles, { 'example-0': 'replica', 'example-1': 'primary', 'example-2': 'replica' });
  edit({ image: 'db:2' });
  const restarted: string[] = [];
  await until('Healthy', ({ steps }) => {
    restarted.push(...steps.flatMap(({ disruptive, subject }) => (disruptive && subject) || []));
  });
  assert.deepEqual(restarted, ['example-2', 'example-0', 'example-1']);
});

test('a member that spec.leave refuses keeps running, and the reason is shown with secrets redacted', async () => {
  const { until, edit, pods } = world((member, question) =>
    question === 'role' ? roleOf(member) : { exitCode: 1, output: 'asked\nstill copying as canary-4e\n' },
  );
  await until('Healthy');
  edit({ members: 2, pod: { env: [{ name: 'PASSWORD', value: 'canary-4e' }] } });
  const { plan } = await until('Stopping');
  assert.match(plan.message, /spec\.leave does not allow it to stop yet \(still copying as \(secret\)\)$/);
  assert.deepEqual([plan.blocked, pods().length], [undefined, 3]);
  assert.match(
    degraded(plan)?.message ?? '',
    /^example-2: .*does not allow it to stop yet: still copying as \(secret\)\./,
  );
});

test('a missing pods/exec permission is reported in a condition, and blocks only what needs it', async () => {
  const { until, edit, pods } = world((member) => {
    throw new QuorateError('KUBE_FORBIDDEN', member);
  });
  const { plan } = await until('Healthy');
  assert.deepEqual([degraded(plan)?.status, degraded(plan)?.reason], ['True', 'MayNotAsk']);
  edit({ members: 4 });
  await until('Healthy');
  assert.equal(pods().length, 4);
  edit({ members: 3 });
  const stopping = await until('Stopping');
  assert.match(stopping.plan.blocked?.action ?? '', /worker\.exec=true/);
  assert.equal(pods().length, 4);
});

test('with storage.max, df measures the volumes, and a full one is expanded', async () => {
  const output =
    'Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 1048576 943718 104858 90% /data\n';
  const { until, edit } = world((_member, question) => ({
    exitCode: 0,
    output: question === 'df' ? output : '',
  }));
  edit({ storage: { size: '1Gi', max: '4Gi', path: '/data' } });
  const expanded: string[] = [];
  await until('Healthy', ({ steps }) =>
    expanded.push(...steps.flatMap(({ step, why }) => (step === 'growClaim' ? why : []))),
  );
  assert.match(expanded[0] ?? '', /from 1Gi to 1536Mi, because it holds 928Mi/);
});
