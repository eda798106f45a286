import { compareMinors } from '../../../members/spec/versions.ts';
import type { RedisNode } from '../client/client.ts';
import { redisError } from '../errors.ts';
import type { Node, State } from './keys.ts';
import type { slotTable } from './slots.ts';

/** What a node of the likeness does with slots and their keys when it is told to. */

export const refuse = (why: string) => redisError('REDIS_REFUSED', why);

interface Told {
  slots: ReturnType<typeof slotTable>;
  /** The node that is told. */
  found(): Promise<Node>;
  /** What is known of every node that ever was. */
  known: Map<string, State>;
  up(): Node[];
  violations: string[];
}

type SlotCommands = Pick<
  RedisNode,
  'addSlots' | 'seizeSlots' | 'openSlot' | 'giveSlot' | 'countKeys' | 'moveKeys'
>;

export function slotCommands({ slots, found, known, up, violations }: Told): SlotCommands {
  return {
    async addSlots(ranges) {
      const { state } = await found();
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
      state.moving[slot] = move;
    },
    async giveSlot(slot, id) {
      const { state } = await found();
      if (state.of !== null) throw refuse('Please use SETSLOT only with masters');
      if (slots.ownerOf(slot) === state.id && id !== state.id && state.keys[slot] !== undefined)
        throw refuse(`Can't assign hashslot ${slot} while I still hold keys for this hash slot`);
      // Whoever is told so believes it, and the others do not.
      if (id !== state.id && slots.ownerOf(slot) !== id)
        violations.push(
          `${state.name} is told that slot ${slot} is of ${known.get(id)?.name}, which never took it`,
        );
      slots.give(slot, slot, id);
      // An end that is told nothing keeps the slot open.
      delete state.moving[slot];
    },
    countKeys: async (slot) => ((await found()).state.keys[slot] === undefined ? 0 : 1),
    async moveKeys(slot, address) {
      const { state } = await found();
      const target = up().find(({ process }) => process.ip === address);
      if (!target) throw refuse('IOERR error or timeout reading to target instance');
      const count = state.keys[slot];
      if (count === undefined) return 0;
      const versionOf = ({ process }: Node) => process.image.split(':').at(-1) ?? '';
      if (compareMinors(versionOf(target), versionOf(await found())) < 0)
        throw refuse('Target instance replied with error: ERR DUMP payload version or checksum are wrong');
      target.state.keys[slot] = count;
      delete state.keys[slot];
      return 1;
    },
  };
}
