import * as fc from 'fast-check';
import { messageOf } from '../../errors/catalogue.ts';
import type { Engine, Plan } from '../../reconciler/contract.ts';
import type { TakesPart } from '../simulator/network.ts';
import type { SimulatedNode } from '../simulator/node.ts';
import { comparisons } from './availability.ts';
import { partialFailures } from './disk-faults.ts';
import { disturbances, type Moment, nodeDisturbances } from './faults.ts';
import { forgotten, HistoryRunner, replaced, undone } from './history-runner.ts';
import { finish, rest } from './invariants.ts';
import { addNodes, survivesAsForecast } from './node-loss.ts';
import { operationsOf, reverted } from './operations.ts';

/**
 * Property-based tests of a simulated cluster. Faults and edits are mixed with reconciles that use the engine's real
 * code, some of them interrupted. No invariant may be broken. At the end, the cluster must match its spec, or be
 * Blocked and take no step.
 */
export interface Scenario<Spec> {
  engine: Engine;
  node: SimulatedNode;
  spec: Spec;
  /** What its resource has from the beginning. */
  annotations?: Record<string, string>;
  /** The database's violated invariants, e.g. lost data. Checked after each event. */
  violations(): string[];
  /** See `WritingSimulator`. If present, each reconcile's Available must agree with it. */
  commits?(counts: TakesPart): boolean;
  /** The member that would commit is not yet behind the primary's Service, so Available may be False. */
  isUnrouted?(): boolean;
  /** The steps, besides `endSessions`, that close a member's client connections although its container keeps running. */
  disconnectingSteps?: string[];
  /** The reasons of plans during which Ready is true, although the goal is not reached. */
  readyDuring?: string[];
  /** Its clients dial the primary by its DNS name. */
  dialsByName?(): boolean;
  /** The database refuses writes, and no member's status says so. Available may be True. */
  hidesRefusal?(): boolean;
  /** Whether the database matches its spec, as far as this plan allows. */
  isAtGoal(spec: Spec, plan: Plan): boolean;
  /**
   * Whether the database still has all that it needs to serve, in which case it must not be Blocked. If absent, that is
   * unknown.
   */
  isRecoverable?(): boolean;
  /** What no replacement of a member may make false. If absent, `isRecoverable`. */
  hasAllData?(): boolean;
  /** The database refuses writes, and no repair can end that: it takes an edit, which may wait like any other. */
  needsEdit?(): boolean;
  /** For a standby that the plan promotes: its source pod waits for that. */
  isPromoted?(): boolean;
  /** This pod runs the target of an upgrade. It is no member, and not ready, before its cutover. */
  isUpgradeTarget?(name: string): boolean;
}

export interface HistoryOptions<Spec, Actions extends Scenario<Spec> = Scenario<Spec>> {
  /** The test file, for the rerun command. */
  file: string;
  begin(spec: Spec): Actions;
  spec: fc.Arbitrary<Spec>;
  /** Edits of a spec, as people make them. */
  edits: Record<string, (spec: Spec, pick: number) => Spec>;
  /** Whether a cluster of this spec has nothing that outlives it. */
  isLostWhenDeleted?(spec: Spec): boolean;
  /** The data loss check understands a permanent deletion. */
  mayBeginEmpty?: true;
  /** Things also happen between a plan and its steps. */
  hasSurprises?: true;
  /** Histories also draw what operations.ts lists: requests, windows, approval, bad edits and reverts. */
  drawsOperations?: true;
  /** Those that this database's simulator cannot follow. */
  without?: string[];
  /** What else can happen, to this database alone. */
  disturbances?: Record<string, (scenario: Actions, pick: number) => void | Promise<void>>;
}

/** Below 1, a run is only a sample, as in `npm test`. */
export const runsFactor = (): number => Number(process.env['RUNS_FACTOR'] ?? 1);

/** Runs histories until one breaks an invariant or does not converge, and then prints its rerun command. */
export async function runHistories<Spec, Actions extends Scenario<Spec>>(
  scenarios: HistoryOptions<Spec, Actions>,
  defaultRuns: number,
): Promise<void> {
  const seed = Number(process.env['SEED'] ?? 1);
  const numRuns = Number(process.env['RUNS'] ?? Math.round(defaultRuns * runsFactor()));
  const happenings = Object.keys({
    [undone]: {},
    [forgotten]: {},
    [replaced]: {},
    ...disturbances,
    ...nodeDisturbances,
    ...(scenarios.drawsOperations && partialFailures),
    ...scenarios.edits,
    ...scenarios.disturbances,
  });
  // Drawn more often: they matter only to a cluster that has formed.
  const splits = happenings.filter((what) => ['memberCutOff', 'networkPartitioned'].includes(what));
  const drawn = operationsOf(scenarios);
  const moment: fc.Arbitrary<Moment> = fc.record({
    what: fc.oneof(
      { weight: 2, arbitrary: fc.constantFrom(...happenings, ...splits, ...splits) },
      {
        weight: drawn.length > 0 ? 1 : 0,
        arbitrary: fc.constantFrom(reverted, reverted, reverted, ...drawn),
      },
      { weight: 4, arbitrary: fc.constant('tick') },
      { weight: 5, arbitrary: fc.constant('pass') },
      { weight: 1, arbitrary: fc.constant('interrupted pass') },
      { weight: scenarios.hasSurprises ? 1 : 0, arbitrary: fc.constant('surprised pass') },
    ),
    pick: fc.nat(1000),
    ticks: fc.integer({ min: 1, max: 8 }),
  });
  const scenario = fc.record({
    spec: scenarios.spec,
    hasLocalVolumes: fc.boolean(),
    /** Most operations need a cluster that has worked. */
    isSettled: drawn.length > 0 ? fc.boolean() : fc.constant(false),
    /** Ticks and reconciles before the first fault. */
    head: fc.integer({ min: 0, max: 20 }),
    moments: fc.array(moment, { maxLength: 60, size: 'max' }),
  });
  const report: fc.UniversalPlugin = () => ({
    onAllRunsComplete(result) {
      if (!result.failed) return;
      const rerun = `SEED=${seed} STORY=${result.counterexamplePath} RUNS=1 npx node --test ${scenarios.file}`;
      const history = fc.stringify(result.counterexample);
      throw new Error(
        `${messageOf(result.errorInstance)}\nCounterexample: ${history}\nRun it again: ${rerun}`,
      );
    },
  });
  await fc.assert(
    fc.property(scenario, async ({ spec, hasLocalVolumes, isSettled, head, moments }) => {
      const runner = new HistoryRunner(scenarios, spec);
      addNodes(runner.scenario.node, hasLocalVolumes);
      if (isSettled) await rest(runner);
      for (let count = 0; count < (isSettled ? 0 : head); count++)
        await runner.tell({ what: count % 2 ? 'tick' : 'pass', pick: 0, ticks: 0 });
      for (const each of moments) await runner.tell(each);
      runner.scenario.node.machines.restoreAll();
      await finish(runner);
    }),
    {
      seed,
      numRuns,
      plugins: [report],
      endOnFailure: process.env['SHRINK'] === 'no',
      ...(process.env['STORY'] && { path: process.env['STORY'], endOnFailure: true }),
    },
  );
  const { compared = 0, ...exempt } = comparisons;
  if (process.env['AVAILABLE'] === 'list') console.log(JSON.stringify(comparisons));
  // A few histories may consist of little but a bootstrap.
  if (numRuns >= 10 && compared < Object.values(exempt).reduce((sum, count) => sum + count, 0))
    throw new Error(`most reconciles are exempt from the check of Available: ${JSON.stringify(comparisons)}`);
  const fault = fc.constantFrom('nodeDeleted', 'nodeOffForAnHour', 'nodeDrained');
  const kinds = fc.constantFrom('local', 'zonal', 'network');
  await fc.assert(
    fc.property(scenarios.spec, kinds, fault, fc.nat(3), (spec, volumes, what, pick) =>
      survivesAsForecast(new HistoryRunner(scenarios, spec), volumes, what, pick),
    ),
    { seed, numRuns: Math.ceil(numRuns / 6), plugins: [report], endOnFailure: true },
  );
}

/** @deprecated Use `runHistories`. */
export const tellStories = runHistories;
