/** Counts the znodes in a streamed snapshot. See FileSnap and DataTree in ZooKeeper. */

const magic = Buffer.from('ZKSN').readInt32BE();

/** In bytes. No znode is this large, so a longer record means an unknown format. */
const longestPiece = 16 << 20;

/** Two zxids, two timestamps, three versions, ephemeralOwner and pzxid. */
const statBytes = 60;
const ownerPlace = 44;

export interface NodeCounter {
  update(block: Buffer): void;
  /** Persistent znodes only. `undefined` for an unknown format, such as a compressed snapshot. */
  nodes(): number | undefined;
}

export function countNodes(): NodeCounter {
  let rest = Buffer.alloc(0);
  let nodes = 0;
  let state: 'head' | 'nodes' | 'whole' | 'unknown' = 'head';

  /** Reads the next record. Throws a RangeError if it is incomplete. */
  function readPiece(): void {
    if (state === 'head') {
      const isKnown = rest.readInt32BE(0) === magic;
      if (isKnown) rest = rest.subarray(headBytes(rest));
      state = isKnown ? 'nodes' : 'unknown';
      return;
    }
    const pathBytes = rest.readInt32BE(0);
    // "/" marks the end. The root's path is empty.
    if (pathBytes === 1) {
      state = 'whole';
      return;
    }
    const data = 4 + pathBytes;
    const stat = data + 4 + Math.max(0, rest.readInt32BE(data)) + 8;
    const owner = rest.readBigInt64BE(stat + ownerPlace);
    const end = stat + statBytes;
    if (end > rest.length) throw new RangeError('incomplete znode');
    rest = rest.subarray(end);
    if (owner === 0n) nodes += 1;
  }

  return {
    update(block) {
      if (state === 'whole' || state === 'unknown') return;
      rest = Buffer.concat([rest, block]);
      try {
        while (state === 'head' || state === 'nodes') readPiece();
        rest = Buffer.alloc(0);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        if (rest.length > longestPiece) state = 'unknown';
      }
    },
    nodes: () => (state === 'whole' ? nodes : undefined),
  };
}

/** The size of everything before the znodes, including sessions and ACLs. */
function headBytes(head: Buffer): number {
  let place = 16;
  const number = () => {
    place += 4;
    return head.readInt32BE(place - 4);
  };
  const skip = (bytes: number) => {
    place += bytes;
  };
  skip(number() * 12);
  for (let lists = number(); lists > 0; lists--) {
    skip(8);
    for (let entries = number(); entries > 0; entries--) {
      skip(4);
      // The ACL scheme and ID.
      skip(number());
      skip(number());
    }
  }
  if (place > head.length) throw new RangeError('incomplete header');
  return place;
}
