import type { Answer, Engine } from '../../engine/contract.ts';
import { type AskLoader, askLoader, observeLoaders } from '../../members/backup/observe.ts';
import { engineFor } from '../../members/engine.ts';
import type { Facts } from '../../members/facts/facts.ts';
import { aheadOf } from '../../members/simulate/ahead.ts';
import { type Connect, connectCassandra } from './client.ts';
import { copying } from './copying.ts';
import { example } from './example.ts';
import { cassandraLikeness } from './likeness.ts';
import { planner } from './planner.ts';
import type { CassandraSpec } from './resource.ts';
import { cassandraRules } from './rules.ts';
import type { MemberFact } from './said.ts';
import { cassandraSteps } from './steps.ts';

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
