import { defineEngine, memberClient, script } from '../../sdk/engine.ts';
import { backupDriver } from './backup/index.ts';
import { connectZookeeper } from './client/client.ts';
import { example } from './example.ts';
import { planner } from './planner.ts';
import { zookeeperRules } from './rules.ts';
import { zookeeperSimulator } from './simulator/simulator.ts';
import { zookeeperSteps } from './steps/index.ts';

export const engine = defineEngine({
  planner,
  rules: zookeeperRules,
  client: memberClient(connectZookeeper),
  credentials: 'password',
  steps: zookeeperSteps,
  simulator: () => zookeeperSimulator(),
  copying: backupDriver,
  example,
  shell: { script: script('libs/engines/zookeeper/pod/shell.sh') },
});
