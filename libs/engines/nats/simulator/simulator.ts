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

/** The streams with one replica, and the member of each. Every member's disk has a copy, as of the meta group's log. */
const soleStreamsOf = (side: Process[]): Record<string, string> =>
  Object.assign({}, ...side.map(({ disk }) => disk['soleStreams']));

function assign(side: Process[], streams: string[], member: string): void {
  const all = { ...soleStreamsOf(side), ...Object.fromEntries(streams.map((name) => [name, member])) };
  for (const { disk } of side) disk['soleStreams'] = all;
}

export const createSoleStream = (running: Process[], member: string, stream: string): void =>
  assign(running, [stream], member);

/** The simulated client writes to a stream that is replicated on all members of the meta group. */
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
  const streamsOn = (member: string): string[] =>
    Object.entries(soleStreamsOf(running)).flatMap(([name, holder]) => (holder === member ? name : []));
  const stuck = process.disk['stuck'] as string | undefined;
  return {
    configOf: async (name) => (stuck === name ? { name, num_replicas: 3 } : undefined),
    async updateStream({ name, num_replicas: replicas }) {
      for (const { disk } of running) if (replicas === 1 && disk['stuck'] === name) delete disk['stuck'];
    },
    look: async () => ({
      ...(stuck && { stuck: { name: stuck, replicas: 3 } }),
      ...(streamsOn(process.name).length > 0 && { hasSoleStream: true }),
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
    async removePeer(id) {
      settle(voters.filter((each) => each !== id));
      if (streamsOn(id).length > 0) assign(running, streamsOn(id), process.name);
    },
    streams: async () => streamsOn(process.name).map((name) => `$G.${name}`),
    countStreams: async () => Object.keys(soleStreamsOf(running)).length,
    streamNames: async () => Object.keys(soleStreamsOf(running)),
    async moveStreams(name) {
      const [moved, other] = [streamsOn(name), heard.find((each) => each !== name)];
      if (other && moved.length > 0) assign(running, moved, other);
      return moved;
    },
    heartbeat: async () => undefined,
  };
}
