import {
  type ActContext,
  type ActionTable,
  type Answer,
  answer,
  type Connect,
  type StepOutcome,
  takeConfig,
} from '../../../sdk/engine.ts';
import type { Member } from '../client/client.ts';
import type { NatsMemberStatus, StuckStream } from '../rules.ts';
import { unheardIn } from '../unheard-members.ts';

export const natsSteps = (connect: Connect<Member>) =>
  ({
    /** Only for a member that has exited, and reads it at its next start. */
    takeConfig: takeConfig(async () => undefined),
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
      return { outcome: 'moved', detail: `still moving ${streams.join(', ')} to other members` };
    },
    /** Repeating it is harmless: the replica that was kept leads, and so is kept again. */
    async resyncStream(
      { name, replicas, ips }: StuckStream & { ips: string[] },
      { signal }: ActContext,
    ): Promise<StepOutcome> {
      const at = (ip = ips[0] ?? '') => connect(ip, signal);
      const copies = async () =>
        (await Promise.all(ips.map((ip) => at(ip).configOf(name)))).flatMap((each) => each ?? []);
      const [config] = await copies();
      if (!config) return { outcome: 'nothing', detail: 'no member has this stream' };
      await at().updateStream({ ...config, num_replicas: 1 });
      for (let beats = 0; beats < 3; beats++) await at().heartbeat();
      if ((await copies()).length > 1) return { outcome: 'moved', detail: 'the other replicas still exist' };
      await at().updateStream({ ...config, num_replicas: replicas });
      return { outcome: 'done' };
    },

    async awaitVoice(
      { name, ips }: { name: string; ips: Record<string, string> },
      { signal }: ActContext,
    ): Promise<StepOutcome> {
      for (let beats = 0; beats < 10; beats++) {
        const soon = AbortSignal.any([signal, AbortSignal.timeout(1500)]);
        const looks = Object.entries(ips).map(
          async ([member, ip]): Promise<[string, Answer<NatsMemberStatus>]> => {
            return [member, await answer(() => connect(ip, soon).look())];
          },
        );
        if (!unheardIn(Object.fromEntries(await Promise.all(looks)), Date.now()).includes(name))
          return { outcome: 'moved', detail: 'the member now responds to its peers' };
        await connect(ips[name] ?? '', signal).heartbeat();
      }
      return { outcome: 'done' };
    },
  }) satisfies ActionTable;
