import { compareMinors, serverVersion } from '../../../sdk/internal/engine.ts';
import type { RedisNode } from '../client/client.ts';
import { redisError } from '../errors.ts';
import type { Node, State } from './keys.ts';
import type { slotTable } from './slots.ts';

/** The slot and key commands of a simulated node. */

export const refuse = (why: string) => redisError('REDIS_REFUSED', why);

interface CommandContext {
  slots: ReturnType<typeof slotTable>;
  /** The node that receives the command. */
  found(): Promise<Node>;
  /** The state of every node that has ever existed. */
  known: Map<string, State>;
  up(): Node[];
  violations: string[];
}

type SlotCommands = Pick<
  RedisNode,
  'addSlots' | 'seizeSlots' | 'openSlot' | 'giveSlot' | 'countKeys' | 'moveKeys' | 'libraries' | 'loadLibrary'
>;

export function slotCommands({ slots, found, known, up, violations }: CommandContext): SlotCommands {
  return {
    async libraries() {
      const { library } = (await found()).state;
      return new Map(library ? [['own', Buffer.from(library)]] : []);
    },
    async loadLibrary(code) {
      (await found()).state.library = String(code);
    },
    async addSlots(ranges) {
      const { state } = await found();
      // The application loads it on the first primaries.
      state.library = 'code';
      for (const [first, last] of ranges) {
        const owner = slots.ownerOf(first);
        if (owner !== undefined && (owner === state.id || owner in state.peers))
          throw refuse(`slot ${first} is already busy`);
        slots.give(first, last, state.id);
      }
    },
    async seizeSlots(ranges) {
      const { state } = await found();
      for (const [first, last] of ranges) slots.give(first, last, state.id);
    },
    async openSlot(slot, move) {
      const { state } = await found();
      const isOwner = slots.ownerOf(slot) === state.id;
      if ('to' in move !== isOwner) throw refuse(`I'm ${isOwner ? 'already' : 'not'} the owner of hash slot`);
      if ('from' in move && known.get(move.from)?.library && !state.library)
        violations.push(`${state.name} imports slot ${slot} without its functions`);
      state.moving[slot] = move;
    },
    async giveSlot(slot, id) {
      const { state } = await found();
      if (state.of !== null) throw refuse('Please use SETSLOT only with masters');
      if (slots.ownerOf(slot) === state.id && id !== state.id && state.keys[slot] !== undefined)
        throw refuse(`Can't assign hashslot ${slot} while I still hold keys for this hash slot`);
      // Only this node would believe the assignment.
      if (id !== state.id && slots.ownerOf(slot) !== id)
        violations.push(
          `${state.name} was told to assign slot ${slot} to ${known.get(id)?.name}, which never claimed it`,
        );
      slots.give(slot, slot, id);
      // The other side keeps its migration state until it gets SETSLOT too.
      delete state.moving[slot];
    },
    countKeys: async (slot) => ((await found()).state.keys[slot] === undefined ? 0 : 1),
    async moveKeys(slot, address, _count, receiver) {
      const { state } = await found();
      const target = up().find(({ process }) => process.ip === address);
      if (!target) throw refuse('IOERR error or timeout reading to target instance');
      const count = state.keys[slot];
      if (count === undefined) return 0;
      const versionOf = ({ process }: Node) => serverVersion(process);
      if (compareMinors(versionOf(target), versionOf(await found())) < 0)
        throw refuse('Target instance replied with error: ERR DUMP payload version or checksum are wrong');
      const ofTarget = up().filter((each) => each.state.of === target.state.id);
      if (!receiver && ofTarget.some((each) => each.isLinked))
        violations.push(
          `${state.name} dropped the keys of slot ${slot} without waiting for the target's replicas`,
        );
      // Like any write, it reaches the connected replicas at once.
      const replicas = ofTarget.filter((each) => each.isLinked);
      for (const each of [target, ...replicas]) each.state.keys[slot] = count;
      delete state.keys[slot];
      return 1;
    },
  };
}
