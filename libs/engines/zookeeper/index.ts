import { engineFor } from '../../members/define-engine.ts';
import type { Facts } from '../../members/facts/facts.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import type { Answer, Engine } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { type Connect, connectZookeeper } from './client/client.ts';
import { example } from './example.ts';
import type { ServerFact } from './facts.ts';
import { planner } from './planner.ts';
import type { ZookeeperSpec } from './resource.ts';
import { zookeeperRules } from './rules.ts';
import { zookeeperLikeness } from './simulator/simulator.ts';
import { zookeeperSteps } from './steps/index.ts';

/** The engine on servers that are reached this way; in simulated worlds they are a likeness of ZooKeeper. */
export const zookeeperBy = (connect: Connect): Engine<ZookeeperSpec, Facts<Answer<ServerFact>>> => ({
  ...engineFor(planner, zookeeperRules, { connect, hasPassword: true, steps: zookeeperSteps }),
  simulate: (observed) =>
    aheadOf(observed, () => {
      const likeness = zookeeperLikeness();
      return { engine: zookeeperBy(likeness.connect), likeness };
    }),
});

/** ZooKeeper. To learn how it is operated, read runbook.ts and the files of `situations/`. */
export const engine = { ...zookeeperBy(connectZookeeper), copying, example };
