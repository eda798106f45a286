/** How many nodes a snapshot of ZooKeeper has, read from its blocks as they pass: see FileSnap and DataTree there. Pure. */

const magic = Buffer.from('ZKSN').readInt32BE();

/** No node is that long: what does not end until then is not understood, in bytes. */
const longestPiece = 16 << 20;

/** Four times, three versions, whose it is, and the last change of its children. */
const statBytes = 60;
const ownerPlace = 44;

export interface NodeCounter {
  update(block: Buffer): void;
  /** Those that stay until somebody deletes them. `undefined` where the snapshot is not understood, as a packed one is not. */
  nodes(): number | undefined;
}

export function countNodes(): NodeCounter {
  let rest = Buffer.alloc(0);
  let nodes = 0;
  let state: 'head' | 'nodes' | 'whole' | 'unknown' = 'head';

  /** Reads what comes next. Throws a RangeError where it is not all there yet. */
  function readPiece(): void {
    if (state === 'head') {
      const isKnown = rest.readInt32BE(0) === magic;
      if (isKnown) rest = rest.subarray(headBytes(rest));
      state = isKnown ? 'nodes' : 'unknown';
      return;
    }
    const pathBytes = rest.readInt32BE(0);
    // Behind the last one stands "/". The path of the first is empty.
    if (pathBytes === 1) {
      state = 'whole';
      return;
    }
    const data = 4 + pathBytes;
    const stat = data + 4 + Math.max(0, rest.readInt32BE(data)) + 8;
    const owner = rest.readBigInt64BE(stat + ownerPlace);
    const end = stat + statBytes;
    if (end > rest.length) throw new RangeError('it goes on');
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

/** Of what comes before the nodes: the sessions, and lists of who may do what. */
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
      // How somebody is known, and who it is.
      skip(number());
      skip(number());
    }
  }
  if (place > head.length) throw new RangeError('it goes on');
  return place;
}
