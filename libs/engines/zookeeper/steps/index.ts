import { takeConfig } from '../../../members/steps/config.ts';
import { sharedSteps } from '../../../members/steps/table.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import type { ZookeeperServer } from '../client/client.ts';
import { zookeeperRules } from '../rules.ts';

export interface Reconfigure {
  /** Whom it is asked of. */
  ip: string;
  /** The number of the configuration that is to be replaced. */
  configuration: string;
  /** All that vote from then on, each as a line of the new one. */
  members: string[];
}

/** What members must confirm right before something of another one is deleted: that it has no vote. */
export interface Voteless {
  voteless?: { name: string; ips: string[] };
}

type Connect = (ip: string, signal: AbortSignal) => ZookeeperServer;

/** How long a change of the members may take, in milliseconds. */
const timeoutMs = 10_000;

const moved = (detail: string): StepOutcome => ({ outcome: 'moved', detail });

export function zookeeperSteps(connect: Connect): Record<string, StepAction> {
  const shared = sharedSteps(zookeeperRules);
  const ofVoteless =
    (action: StepAction | undefined): StepAction =>
    async ({ voteless, ...args }: Voteless, context) => {
      const obstacle = voteless && (await whyNotVoteless(connect, voteless, context));
      if (obstacle !== undefined) return moved(obstacle);
      return action?.(args, context) ?? moved('there is no such step');
    };
  return {
    /** What a running member takes is for its next start alone. */
    takeConfig: takeConfig(async () => undefined),
    deletePod: ofVoteless(shared['deletePod']),
    deleteClaim: ofVoteless(shared['deleteClaim']),
    async reconfigure({ ip, configuration, members }: Reconfigure, { signal }) {
      const soon = AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
      const obstacle = await connect(ip, soon).reconfigure(members, configuration);
      return obstacle === undefined ? { outcome: 'done' } : moved(obstacle);
    },
  };
}

async function whyNotVoteless(
  connect: Connect,
  { name, ips }: NonNullable<Voteless['voteless']>,
  { signal }: ActContext,
): Promise<string | undefined> {
  const soon = AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
  const looks = await Promise.allSettled(ips.map((ip) => connect(ip, soon).look()));
  const answers = looks.flatMap((look) => (look.status === 'fulfilled' ? [look.value] : []));
  if (answers.length === 0) return 'no member confirms who votes';
  return answers.some(({ voters }) => voters.includes(name)) ? `${name} votes by now` : undefined;
}
