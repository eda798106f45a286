import { test } from 'node:test';
import { createCluster, specOf } from '../cluster.ts';
import { etcdCluster, openStage } from '../stage.ts';
import { assertUntouched, fingerprint } from '../untouched.ts';

const seen = await openStage();
const { stage } = seen;

test('with --cascade=orphan the members keep running, and a new resource of that name leaves them alone', async (t) => {
  const cluster = await createCluster(seen, t, 'orphan');
  const before = await fingerprint(stage, 'orphan');
  await stage.kubectl('delete', 'etcd', 'orphan', '--cascade=orphan');
  await stage.apply(etcdCluster('orphan', specOf({})));
  await cluster.says(
    'Blocked',
    'PredecessorLeft',
    /neither uses nor deletes objects that this resource does not own.*orphan-1/,
  );
  await assertUntouched(stage, 'orphan', before);
  const written = cluster.writer.acknowledged();
  await cluster.until('writes go on', () => cluster.writer.acknowledged() > written);
});
