import assert from 'node:assert/strict';
import { createRandom } from '../../support/random.ts';
import { storyteller } from '../lives/life.ts';
import { addressesOf, living } from '../lives/living.ts';
import { connectServer, postgresLife } from '../lives/postgres.ts';
import { openStage } from '../stage.ts';

/**
 * The primary of PostgreSQL is cut off from everybody while clients write on both sides of the cut: one in its own pod, one outside.
 * Nobody can tell it to stop, and it takes itself for the primary all the time. `PARTITIONS=20` cuts twenty times.
 */

const rounds = Number(process.env['PARTITIONS'] ?? 1);
const seed = Number(process.env['SEED'] ?? Math.floor(Math.random() * 1e6));
const random = createRandom(seed, 'partition');
console.log(`To cut in the same way again: SEED=${seed} PARTITIONS=${rounds} npm run e2e -- partition`);

const seen = await openStage();
const { stage } = seen;
const cluster = living(seen, 'partition', postgresLife);
const { life, pod, pods, leader, until } = cluster;
const tell = storyteller();

/** Prints each key that was confirmed. A commit that hangs is left as it is: PostgreSQL answers "done" to one that is cancelled. */
const writeOne = `write() { timeout 2 psql app -qc "INSERT INTO kept VALUES ('$1', '')" >/dev/null 2>&1 && echo "$1"; }`;

/** It ends by itself before kubectl is out of patience. */
const writeAll = `${writeOne}
end=$(($(date +%s) + 110))
for number in $(seq 2000); do
  [ ! -e "/tmp/$1" ] && [ "$(date +%s)" -lt "$end" ] || break
  write "$1/$number"
  sleep 0.05
done; :`;

const inPod = (member: string, script: string, argument: string) =>
  stage.kubectl('exec', member, '--', 'sh', '-c', script, 'sh', argument);

/** A client in the pod of this member. What it answers ends it, and tells the keys that were confirmed. */
function writeBeside(member: string, prefix: string): () => Promise<string[]> {
  // Its container may end under it, once the member hears that it leads no more.
  const printed = inPod(member, writeAll, prefix).catch(({ stdout }: { stdout: string }) => stdout);
  return async () => {
    await inPod(member, 'touch "/tmp/$1"', prefix).catch(() => undefined);
    return (await printed).split('\n').filter(Boolean);
  };
}

/** The keys that a member has, if it confirms writes; else `undefined`. */
async function keysAt(member: string, prefix: string): Promise<string[] | undefined> {
  const [endpoint = ''] = addressesOf([pod(member)], life.port);
  const client = connectServer(endpoint, { timeoutMs: 1000 });
  const rows = await client.range(prefix).catch(() => undefined);
  client.close();
  return rows?.map(({ key }) => key);
}

/** Random timing: the one thing here that waits for the clock. */
function passes(ms: number): Promise<unknown> {
  const endMs = performance.now() + ms;
  return until(`${ms} ms have passed`, () => performance.now() >= endMs);
}

tell('a cluster of three takes writes', async () => {
  for (const object of life.needs ?? []) await stage.apply(object);
  await cluster.apply(life.spec);
  await cluster.rests(life.members);
  await cluster.servesAll();
});

for (let round = 1; round <= rounds; round++) {
  // Every fourth cut ends at any moment: before the takeover, in the middle of it, or after it.
  const healsAfterMs = round % 4 === 0 ? random.below(16_000) : undefined;
  const [beforeMs, afterMs] = [random.below(10_000), random.below(3000)];
  tell(`cut ${round} of the primary loses no confirmed write, of either side`, async () => {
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
    let told = `healed after ${healsAfterMs} ms`;
    if (healsAfterMs !== undefined) await passes(healsAfterMs);
    else {
      await until('another member confirms writes', async () =>
        (await Promise.all(others.map((member) => keysAt(member, 'none')))).some(Boolean),
      );
      told = `another member confirmed a write after ${Math.round(performance.now() - cutMs)} ms`;
      const leads = `psql app -tAc 'SELECT NOT pg_is_in_recovery()'`;
      const answers = await inPod(old, `${leads}; ${writeOne}; write "$1" || :`, `${prefix}/late`);
      assert.equal(answers.trim(), 't', 'the old primary takes itself for one, and confirms nothing');
      await passes(afterMs);
    }
    await heal();

    // Whatever was under way when the cut ended has come to its end by then.
    await cluster.servesAll();
    const confirmed = await stopWriting();
    await cluster.rests(life.members);
    await cluster.servesAll();
    let kept: string[] | undefined;
    await until('the primary is read', async () => (kept = await keysAt(leader(), `${prefix}/`)));
    assert.ok(confirmed.length > 0, 'the client beside the primary was served before the cut');
    assert.deepEqual(
      confirmed.filter((key) => !kept?.includes(key)),
      [],
    );
    const outside = cluster.writers.get('')?.acknowledged();
    console.log(`cut ${round}: ${told}; confirmed: ${confirmed.length} inside, ${outside} outside so far`);
  });
}

tell('in the end, all confirmed writes are there', cluster.finish);
