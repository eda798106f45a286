import type { Process } from '../../../members/simulator/node.ts';
import type { Member } from '../client/client.ts';

/** The processes that no other one hears, see voice.ts. */
export const withoutVoice = new WeakSet<Process>();

/**
 * A member in small. Who runs gets a vote once there is a leader, and has it by its name until that is taken away. A leader is
 * elected by as many as are more than half of those that have a vote, also by some that have none yet.
 */
export function natsLikeness(process: Process, running: Process[]): Member {
  const settle = (voters: string[]) => {
    for (const { disk } of running) disk['voters'] = voters;
  };
  const before = [...new Set(running.flatMap(({ disk }) => (disk['voters'] ?? []) as string[]))];
  const heard = running.filter((each) => !withoutVoice.has(each)).map((each) => each.name);
  const isLed = heard.length * 2 > before.length;
  const voters = isLed ? [...new Set([...before, ...heard])] : before;
  settle(voters);
  return {
    look: async () => ({
      isCurrent: isLed,
      isLed,
      startedAtMs: 1 + running.indexOf(process),
      voters: voters.length,
      ...(isLed &&
        process.name === heard[0] && {
          peers: voters.map((each) => ({
            id: each,
            name: each,
            ...(!heard.includes(each) && { silentSinceMs: 0 }),
          })),
        }),
    }),
    removePeer: async (id) => settle(voters.filter((each) => each !== id)),
    streams: async () => [],
    countStreams: async () => 0,
    moveStreams: async () => [],
    heartbeat: async () => undefined,
  };
}
