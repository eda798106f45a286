import assert from 'node:assert/strict';
import { test } from 'node:test';
import { servers } from '../../../libs/engines/etcd/local-programs.ts';
import { services } from '../../e2e/bench/operator.ts';
import { specOf } from '../../e2e/cluster.ts';
import { openStage } from '../../e2e/stage.ts';
import { type Case, caseMaker, describeCase } from './cases.ts';
import { readDefinitions } from './definition.ts';
import type { Outcome } from './judge.ts';
import { type Lane, openLane } from './lane.ts';
import { openSender } from './send.ts';

/**
 * Applies bad input, generated from the CRD schemas, to running clusters. Each case is rejected with the field's name,
 * applied, or reported in a condition. No process exits, no member is harmed, and no acknowledged write is lost.
 *
 * FAULTS_CASES: cases per CRD; FAULTS_SEED: the seed; FAULTS_CASE: run only this case.
 */
const seed = Number(process.env['FAULTS_SEED'] ?? 1);
const only = process.env['FAULTS_CASE'];
const count = Number(process.env['FAULTS_CASES'] ?? 200);
const first = only === undefined ? 0 : Number(only);
const numbers = Array.from({ length: only === undefined ? count : 1 }, (_, index) => first + index);
/** Further failures add no information. */
const maxFailures = 20;

const seen = await openStage({ servers: [servers] });
const { stage } = seen;

/** Every eighth case runs on a three-member cluster. */
const isOfThree = (number: number) => number % 8 === 0;

/** The clusters and writers here are etcd. every-kind.test.ts covers the other kinds. */
for (const definition of readDefinitions().filter(({ kind }) => kind === 'EtcdCluster')) {
  test(`${definition.kind}: ${numbers.length} bad or odd resources, seed ${seed}`, {
    timeout: 1_800_000,
  }, async (t) => {
    const sender = openSender(stage.kubeconfigPath);
    t.after(() => sender.close());
    const make = caseMaker(definition, specOf({ size: 1 }), seed);
    const counts = new Map<string, number>();
    const failures: string[] = [];

    const check = async () => {
      const logs = (await Promise.all(services.map(stage.operator.logs))).flatMap((log) => [...log.values()]);
      const starts = logs.map((lines) => lines.filter(({ msg }) => msg === 'service started').length);
      assert.ok(
        starts.every((count) => count === 1),
        'no process of Quorate has ended',
      );
      const lines = logs.flat();
      const errors = lines.filter(({ level }) => level === 'error' || level === 'fatal');
      assert.deepEqual(errors.slice(0, 5), [], 'no service has logged an error');
    };
    const noteFailure = async (lane: Lane, given: Case, error: unknown) => {
      const smallest = await smallestOf(lane, given);
      const again = `FAULTS_SEED=${seed} FAULTS_CASE=${given.number} npx node --test test/faults/input/input.test.ts`;
      const cause = error instanceof Error ? error.message : String(error);
      const failure = `${describeCase(smallest)}\n  ${cause.slice(0, 1500)}\n  again with: ${again}`;
      console.log(failure);
      failures.push(failure);
      await lane.renew();
    };
    const work = async (name: string, size: number, mine: Iterator<number>) => {
      const lane = await openLane(seen, t, sender, definition, { name, size });
      for (let next = mine.next(); !next.done && failures.length < maxFailures; next = mine.next()) {
        const given = await make(next.value);
        const before = performance.now();
        try {
          const outcome: Outcome = await lane.run(given);
          const key = `${given.family}: ${outcome}`;
          counts.set(key, (counts.get(key) ?? 0) + 1);
        } catch (error) {
          await noteFailure(lane, given, error);
        }
        const took = performance.now() - before;
        if (took > 5000) t.diagnostic(`slow, ${Math.round(took)} ms: ${describeCase(given)}`);
        if (next.value % 100 === 99) await check();
      }
      await lane.finish();
    };
    const single = numbers.filter((number) => !isOfThree(number)).values();
    const triple = numbers.filter(isOfThree).values();
    const lanes = Math.min(5, Math.ceil(numbers.length / 40));
    // Wait for all lanes, because their environment ends with the test.
    const ended = await Promise.allSettled([
      ...Array.from({ length: lanes }, (_, index) => work(`one-${index + 1}`, 1, single)),
      work('three', 3, triple),
    ]);
    for (const end of ended) if (end.status === 'rejected') failures.push(String(end.reason));
    await check();
    for (const [key, many] of [...counts].sort()) t.diagnostic(`${key}: ${many}`);
    assert.equal(failures.length, 0, `${failures.length} failures:\n${failures.join('\n')}`);
  });
}

/** Shrinks the case to a single failing edit, if there is one. */
async function smallestOf(lane: Lane, given: Case): Promise<Case> {
  if (given.edits.length < 2) return given;
  for (const edit of given.edits) {
    await lane.renew();
    const smaller = { ...given, edits: [edit] };
    try {
      await lane.run(smaller);
    } catch {
      // The smaller case fails too.
      return smaller;
    }
  }
  return given;
}
