import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { adoptCluster, specOf } from '../cluster.ts';
import { etcdCluster, openStage } from '../stage.ts';
import { registerWebhook, removeWebhook, serveWebhook } from './webhook.ts';

/**
 * API server rejections: a user's edit fails directly, and a rejected write of Quorate's is reported on the resource.
 */

const seen = await openStage();
const { stage } = seen;
const takeGuardAway = () => removeWebhook(stage, 'Validating');

test('a schema violation is rejected with the field name', async () => {
  // An older kubectl validates on the client, with other messages.
  const refusals: [spec: object, named: RegExp][] = [
    [{ size: 0 }, /spec\.size: Invalid value.*greater than or equal to 1/],
    [{ size: 8 }, /spec\.size: Invalid value.*less than or equal to 7/],
    [{ size: 'three' }, /spec\.size.*integer/],
    [{ version: '3.4.23' }, /spec\.size: Required value|EtcdCluster\.spec\): missing required field "size"/],
    [{ size: 3, version: 'latest' }, /spec\.version: Invalid value/],
    [{ size: 3, pod: { ClusterDomain: 'a b' } }, /spec\.pod\.ClusterDomain: Invalid/],
    [{ size: 3, pod: { etcdEnv: [{ value: '1' }] } }, /etcdEnv(\[0\])?\.name: Required/],
    [{ size: 3, sise: 3 }, /unknown field "(spec\.)?sise"/],
    [{ size: 3, pod: { lables: {} } }, /unknown field "(spec\.pod\.)?lables"/],
  ];
  for (const [spec, named] of refusals) {
    assert.match(await stage.refused(etcdCluster('refused', spec)), named);
    assert.equal(await stage.get('etcd', 'refused'), undefined);
  }
});

const cluster = adoptCluster(seen, { after }, 'grows', {});

/** Adds a member whose pod is rejected. The others keep running, and the member joins once the pod is admitted. */
async function growsLater(
  size: number,
  reason: string,
  words: RegExp,
  allow: () => Promise<unknown>,
): Promise<void> {
  await stage.kubectl('scale', 'etcdcluster', 'grows', `--replicas=${size}`);
  await cluster.says('Blocked', reason, words);
  const written = cluster.writer.acknowledged();
  await cluster.until('writes go on', () => cluster.writer.acknowledged() > written + 10);
  await allow();
  await cluster.healed(size);
}

test('a LimitRange: reported, and resolved by lower requests', async () => {
  const limits = [{ type: 'Container', max: { memory: '128Mi' } }];
  const metadata = { name: 'small' };
  await stage.feed('create', { apiVersion: 'v1', kind: 'LimitRange', metadata, spec: { limits } });
  const asking = (memory: string) => {
    const { pod, ...spec } = specOf({ size: 1 });
    return stage.apply(etcdCluster('grows', { ...spec, pod: { ...pod, resources: { limits: { memory } } } }));
  };
  await asking('256Mi');
  const words = /Evidence: .*maximum memory usage per Container is 128Mi.* What you can do: change the spec/;
  await cluster.says('Blocked', 'AdmissionRefused', words);
  await asking('120Mi');
  await cluster.healed(1);
  await stage.kubectl('delete', 'limitrange', 'small');
});

test('an exhausted quota: the cluster scales out once the quota allows it', async () => {
  const hard = { pods: String((await stage.list('pods')).length) };
  const metadata = { name: 'few' };
  await stage.feed('create', { apiVersion: 'v1', kind: 'ResourceQuota', metadata, spec: { hard } });
  await cluster.until('the quota is in force', async () => {
    const status = (await stage.get('resourcequota', 'few'))?.['status'] as { hard?: object } | undefined;
    return status?.hard !== undefined;
  });
  const words = /^Rule: .+ Evidence: .+exceeded quota: few, requested: pods=1.+ What you can do: raise/;
  await growsLater(2, 'QuotaExceeded', words, () => stage.kubectl('delete', 'resourcequota', 'few'));
});

test('an unreachable webhook is named', async (t) => {
  t.after(takeGuardAway);
  await registerWebhook(stage, 'Validating');
  const words = /Evidence: .*failed calling webhook "guard\.quorate\.example".*restore the named webhook/;
  await growsLater(3, 'WebhookFailed', words, takeGuardAway);
});

test("a webhook's denial is quoted", async (t) => {
  t.after(takeGuardAway);
  const review = "() => ({ allowed: false, status: { code: 403, message: 'not in this house' } })";
  await registerWebhook(stage, 'Validating', await serveWebhook(stage, review));
  const words = /Evidence: .*webhook "guard\.quorate\.example" denied the request: not in this house/;
  await growsLater(4, 'AdmissionRefused', words, takeGuardAway);
  await cluster.finish();
});
