import { type AskLoader, askLoader, observeLoaders } from '../../members/backup/observe.ts';
import { engineFor } from '../../members/define-engine.ts';
import type { Facts } from '../../members/facts/facts.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import type { Answer, Engine } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { type Connect, connectCassandra } from './client/client.ts';
import { example } from './example.ts';
import type { MemberFact } from './facts.ts';
import { planner } from './planner.ts';
import type { CassandraSpec } from './resource.ts';
import { cassandraRules } from './rules.ts';
import { cassandraLikeness } from './simulator/simulator.ts';
import { cassandraSteps } from './steps/index.ts';

/** The engine on members that are reached this way; in simulated worlds they are a likeness of Cassandra. */
export const cassandraBy = (
  connect: Connect,
  ask?: AskLoader,
): Engine<CassandraSpec, Facts<Answer<MemberFact>>> => ({
  ...engineFor(planner, cassandraRules, {
    connect,
    hasPassword: true,
    steps: cassandraSteps,
    observeMore: observeLoaders(ask),
  }),
  simulate: (observed) =>
    aheadOf(observed, () => {
      const likeness = cassandraLikeness();
      return { engine: cassandraBy(likeness.connect), likeness };
    }),
});

/** Cassandra. To learn how it is operated, read runbook.ts and the files of `situations/`. */
export const engine = { ...cassandraBy(connectCassandra, askLoader), copying, example };
