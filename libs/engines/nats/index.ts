import { anyProgram, defineEngine, memberClient, observeLoaders } from '../../sdk/engine.ts';
import { backupDriver } from './backup/index.ts';
import { connectMember, type Member } from './client/client.ts';
import { example } from './example.ts';
import { planner } from './planner.ts';
import { type NatsMemberStatus, natsRules } from './rules.ts';
import { shell } from './shell.ts';
import { natsSimulator } from './simulator/simulator.ts';
import { natsSteps } from './steps/index.ts';
import { observeLostStreams, observeStreams } from './streams.ts';
import { withStuckLeaders } from './stuck-leader.ts';

export const engine = defineEngine({
  planner,
  rules: natsRules,
  client: memberClient(connectMember),
  credentials: 'password',
  async observe(context, { observeMembers, connect }) {
    const facts = await observeMembers();
    return {
      ...facts,
      members: await withStuckLeaders(facts, connect, context.signal),
      ...(await observeLoaders()(facts, context)),
      ...(await observeStreams(facts, context, connect)),
      ...(await observeLostStreams(facts, context, connect)),
    };
  },
  steps: natsSteps,
  simulator: () => anyProgram<NatsMemberStatus, Member>(natsSimulator),
  copying: backupDriver,
  example,
  shell,
});
