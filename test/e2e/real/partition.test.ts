import assert from 'node:assert/strict';
import { createRandom } from '../../support/random.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { connectServer, postgresLifecycle } from '../lifecycles/postgres.ts';
import { addressesOf, runningCluster } from '../lifecycles/running-cluster.ts';
import { openStage } from '../stage.ts';

/**
 * The PostgreSQL primary is partitioned while clients write on both sides: one in its pod, one outside. It cannot be
 * told to stop, and believes throughout that it is the primary. `PARTITIONS=20` runs twenty rounds.
 */

const rounds = Number(process.env['PARTITIONS'] ?? 1);
const seed = Number(process.env['SEED'] ?? Math.floor(Math.random() * 1e6));
const random = createRandom(seed, 'partition');
console.log(`To cut in the same way again: SEED=${seed} PARTITIONS=${rounds} npm run e2e -- partition`);

const seen = await openStage();
const { stage } = seen;
const cluster = runningCluster(seen, 'partition', postgresLifecycle);
const { lifecycle, pod, pods, leader, until } = cluster;
const tell = sequentialPhases();

/** Prints each acknowledged key. A hanging commit is not cancelled, because PostgreSQL would then report success. */
const writeOne = `write() { timeout 2 psql app -qc "INSERT INTO kept VALUES ('$1', '')" >/dev/null 2>&1 && echo "$1"; }`;

/** Exits before kubectl times out. */
const writeAll = `${writeOne}
end=$(($(date +%s) + 110))
for number in $(seq 2000); do
  [ ! -e "/tmp/$1" ] && [ "$(date +%s)" -lt "$end" ] || break
  write "$1/$number"
  sleep 0.05
done; :`;

const inPod = (member: string, script: string, argument: string) =>
  stage.kubectl('exec', member, '--', 'sh', '-c', script, 'sh', argument);

/** Starts a client in this member's pod. The returned function stops it and returns the acknowledged keys. */
function writeBeside(member: string, prefix: string): () => Promise<string[]> {
  // The container may exit once the member learns that it is no longer primary.
  const printed = inPod(member, writeAll, prefix).catch(({ stdout }: { stdout: string }) => stdout);
  return async () => {
    await inPod(member, 'touch "/tmp/$1"', prefix).catch(() => undefined);
    return (await printed).split('\n').filter(Boolean);
  };
}

/** The member's keys, or `undefined` if it does not acknowledge writes. */
async function keysAt(member: string, prefix: string): Promise<string[] | undefined> {
  const [endpoint = ''] = addressesOf([pod(member)], lifecycle.port);
  const client = connectServer(endpoint, { timeoutMs: 1000 });
  const rows = await client.range(prefix).catch(() => undefined);
  client.close();
  return rows?.map(({ key }) => key);
}

/** Randomizes the timing. This is the only wall-clock wait here. */
function passes(ms: number): Promise<unknown> {
  const endMs = performance.now() + ms;
  return until(`${ms} ms have passed`, () => performance.now() >= endMs);
}

tell('a cluster of three takes writes', async () => {
  for (const object of lifecycle.needs ?? []) await stage.apply(object);
  await cluster.apply(lifecycle.spec);
  await cluster.settles(lifecycle.members);
  await cluster.servesAll();
});

for (let round = 1; round <= rounds; round++) {
  // Every fourth partition heals at a random time: before, during or after the failover.
  const healsAfterMs = round % 4 === 0 ? random.below(16_000) : undefined;
  const [beforeMs, afterMs] = [random.below(10_000), random.below(3000)];
  tell(`partition ${round} of the primary loses no acknowledged write on either side`, async () => {
    const [old, prefix] = [leader(), `inside-${round}`];
    const others = pods().flatMap(({ metadata: { name } }) => (name === old ? [] : name));
    const stopWriting = writeBeside(old, prefix);
    await until(
      'the client beside the primary writes',
      async () => ((await keysAt(old, `${prefix}/`)) ?? []).length >= 5,
    );
    await passes(beforeMs);

    const heal = await stage.node.cutOff(pod(old));
    const cutMs = performance.now();
    let text = `healed after ${healsAfterMs} ms`;
    if (healsAfterMs !== undefined) await passes(healsAfterMs);
    else {
      await until('another member confirms writes', async () =>
        (await Promise.all(others.map((member) => keysAt(member, 'none')))).some(Boolean),
      );
      text = `another member confirmed a write after ${Math.round(performance.now() - cutMs)} ms`;
      const leads = `psql app -tAc 'SELECT NOT pg_is_in_recovery()'`;
      const answers = await inPod(old, `${leads}; ${writeOne}; write "$1" || :`, `${prefix}/late`);
      assert.equal(answers.trim(), 't', 'the old primary takes itself for one, and confirms nothing');
      await passes(afterMs);
    }
    await heal();

    // By then, anything in progress when the partition healed has finished.
    await cluster.servesAll();
    const confirmed = await stopWriting();
    await cluster.settles(lifecycle.members);
    await cluster.servesAll();
    let kept: string[] | undefined;
    await until('the primary is read', async () => (kept = await keysAt(leader(), `${prefix}/`)));
    assert.ok(confirmed.length > 0, 'the client beside the primary was served before the cut');
    assert.deepEqual(
      confirmed.filter((key) => !kept?.includes(key)),
      [],
    );
    const outside = cluster.writers.get('')?.acknowledged();
    console.log(`cut ${round}: ${text}; confirmed: ${confirmed.length} inside, ${outside} outside so far`);
  });
}

tell('in the end, all acknowledged writes are there', cluster.finish);
