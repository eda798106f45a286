import { defineEngine, lookAt } from '../../members/runtime.ts';
import { copying } from './backup/index.ts';
import { etcdClient, observeEtcd } from './client/observe.ts';
import { example } from './example.ts';
import { clientPort } from './names.ts';
import { planner } from './planner.ts';
import { etcdRules } from './rules.ts';
import { etcdLikeness } from './simulator/simulator.ts';
import { etcdSteps } from './steps/index.ts';

/** The etcd engine. Start reading at runbook.ts. */
export const engine = defineEngine({
  planner,
  rules: etcdRules,
  client: etcdClient,
  observe: observeEtcd,
  look: ({ ask }) =>
    lookAt({
      port: clientPort,
      ask,
      isWell: ({ status, quorum, members }) => status.ok && quorum.ok && members.ok,
    }),
  steps: etcdSteps,
  simulator: () => etcdLikeness(),
  copying,
  example,
});
