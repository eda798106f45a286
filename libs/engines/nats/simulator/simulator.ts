import { type Process, reaches, type TakesPart } from '../../../sdk/engine.ts';
import type { Member } from '../client/client.ts';
import { singleLine } from '../single-server.ts';

/** Processes whose Raft messages never reach their peers. See unheard-members.ts. */
export const unheardProcesses = new WeakSet<Process>();

const isHeard = (process: Process): boolean => !unheardProcesses.has(process);
const votersOf = (side: Process[]): string[] => [
  ...new Set(side.flatMap(({ disk }) => (disk['voters'] ?? []) as string[])),
];

/** A server with routes never elects itself alone. */
const hasQuorum = (side: Process[]): boolean =>
  side.some(({ command }) => command[2]?.startsWith(singleLine)) ||
  side.filter(isHeard).length * 2 > Math.max(2, votersOf(side).length);

/** Streams are not simulated. They count as replicated on all members of the meta group. */
export function commits(running: Process[], counts: TakesPart): boolean {
  const up = running.filter((each) => each.frozenTicks === 0 && counts(each));
  return up.some((one) => hasQuorum(up.filter((other) => reaches(one, other))));
}

/**
 * A simulated member. Once there is a leader, a running member becomes a voter by name until it is removed. An election
 * needs more running members than half the voters, and non-voters count towards that.
 */
export function natsSimulator(process: Process, running: Process[]): Member {
  const settle = (voters: string[]) => {
    for (const { disk } of running) disk['voters'] = voters;
  };
  const before = votersOf(running);
  const heard = running.filter(isHeard).map((each) => each.name);
  const isLed = hasQuorum(running);
  const voters = isLed ? [...new Set([...before, ...heard])] : before;
  settle(voters);
  const stuck = process.disk['stuck'] as string | undefined;
  return {
    configOf: async (name) => (stuck === name ? { name, num_replicas: 3 } : undefined),
    async updateStream({ name, num_replicas: replicas }) {
      for (const { disk } of running) if (replicas === 1 && disk['stuck'] === name) delete disk['stuck'];
    },
    look: async () => ({
      ...(stuck && { stuck: { name: stuck, replicas: 3 } }),
      isCurrent: isLed && !stuck,
      isLed,
      startedAtMs: 1 + running.indexOf(process),
      voters: voters.length,
      ...(isLed &&
        process.name === heard[0] && {
          peers: voters.map((each) => ({
            id: each,
            name: each,
            // One that is out of reach was heard after its start.
            ...(!heard.includes(each) && {
              silentSinceMs: running.some(({ name }) => name === each) ? 0 : 5000,
            }),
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
