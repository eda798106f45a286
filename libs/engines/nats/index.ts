import { observeLoaders } from '../../members/backup/observe.ts';
import { engineFor, type Reach } from '../../members/define-engine.ts';
import { answer } from '../../members/facts/observe.ts';
import type { ActContext, Answer, StepOutcome } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { connectMember, type Member } from './client/client.ts';
import { example } from './example.ts';
import { planner } from './planner.ts';
import { natsRules, type Said } from './rules.ts';
import { natsLikeness } from './simulator/simulator.ts';
import { observeStreams } from './streams.ts';
import { voicelessIn } from './unheard-members.ts';

export const reach: Reach<Said, Member> = {
  connect: connectMember,
  likeness: natsLikeness,
  observeMore: async (facts, context, connect) => ({
    ...(await observeLoaders()(facts, context)),
    ...(await observeStreams(facts, context, connect)),
  }),
  steps: (connect) => ({
    async removePeer({ ip, id }: { ip: string; id: string }, { signal }: ActContext): Promise<StepOutcome> {
      await connect(ip, signal).removePeer(id);
      return { outcome: 'done' };
    },
    async moveStreams(
      { ip, name }: { ip: string; name: string },
      { signal }: ActContext,
    ): Promise<StepOutcome> {
      const streams = await connect(ip, signal).moveStreams(name);
      if (streams.length === 0) return { outcome: 'nothing', detail: 'it has no streams' };
      return { outcome: 'moved', detail: `the others are taking ${streams.join(', ')}` };
    },
    async awaitVoice(
      { name, ips }: { name: string; ips: Record<string, string> },
      { signal }: ActContext,
    ): Promise<StepOutcome> {
      for (let beats = 0; beats < 10; beats++) {
        const soon = AbortSignal.any([signal, AbortSignal.timeout(1500)]);
        const looks = Object.entries(ips).map(async ([member, ip]): Promise<[string, Answer<Said>]> => {
          return [member, await answer(() => connect(ip, soon).look())];
        });
        if (!voicelessIn(Object.fromEntries(await Promise.all(looks)), Date.now()).includes(name))
          return { outcome: 'moved', detail: 'the others hear it' };
        await connect(ips[name] ?? '', signal).heartbeat();
      }
      return { outcome: 'done' };
    },
  }),
};

export const engine = { ...engineFor(planner, natsRules, reach), copying, example };
