import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reconcileOnce, simulated } from '../../libs/engines/testing/simulated.ts';
import { labels, resourceTypes } from '../../libs/kube/object.ts';
import { type Attempt, attemptsOn, retryAnnotation } from '../../libs/reconciler/attempts.ts';
import { createTestLog } from '../../test/support/log.ts';
import { crashGuard } from './crash-guard.ts';

/** Stops the first work that it is asked about, among that which `isFatal` names. */
function stoppingFirst(isFatal: (what: string) => boolean = () => true): Attempt {
  let [stopped, asked] = [undefined as string | undefined, ''];
  const guard = crashGuard(
    {
      async beginAttempt({ id }) {
        if (isFatal(asked)) stopped ??= id;
        return id === stopped ? { deaths: 5, verdict: 'stopped' } : { deaths: 0, verdict: 'runs' };
      },
      endAttempt: async () => undefined,
    },
    createTestLog(),
  );
  return (what, work, id) => {
    asked = what;
    return guard(what, work, id);
  };
}

const work = async (): Promise<string> => 'done';

test('a new value of the annotation lets stopped work run again', async () => {
  const guard = stoppingFirst();
  const attempt = (annotations: Record<string, string>) =>
    attemptsOn({ apiVersion: '', kind: '', metadata: { name: 'one', annotations } }, guard)('the step', work);
  await assert.rejects(attempt({}), /died 5 times in a row during the step. It is not tried again/);
  await assert.rejects(attempt({ team: 'shop' }), { code: 'WORKER_CRASHED' });
  assert.equal(await attempt({ [retryAnnotation]: '1' }), 'done');
});

test('without Redis the work runs', async () => {
  const fail = () => Promise.reject(new Error('down'));
  assert.equal(
    await crashGuard({ beginAttempt: fail, endAttempt: fail }, createTestLog())('it', work),
    'done',
  );
});

test('a cluster whose step is stopped still fails over', async () => {
  const cluster = simulated('postgres');
  await cluster.settle();
  const { engine, node } = cluster;
  const attempt = stoppingFirst((what) => what.includes('setUpDatabase'));
  async function reconcileUntil(isSo: (code: string | undefined) => boolean): Promise<void> {
    for (let count = 0; !isSo((await reconcileOnce(engine, node, attempt)).error?.code); count++)
      assert.ok(count < 200, 'it never happens');
  }
  const primary = () => cluster.pods().find(({ metadata }) => metadata.labels?.[labels.role] === 'primary');
  cluster.edit({ databases: [{ name: 'orders', initSql: ['SELECT 1'] }] });
  await reconcileUntil((code) => code === 'WORKER_CRASHED');
  const lost = primary() ?? assert.fail();
  node.kube.remove(resourceTypes.pod, lost);
  await reconcileUntil(() => (primary()?.metadata.name ?? lost.metadata.name) !== lost.metadata.name);
});
