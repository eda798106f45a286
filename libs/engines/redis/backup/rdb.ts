/** Parses an RDB file up to its first key (see rdb.c in Redis). */

/** In bytes. The header includes user functions, so it can be of any size. */
const maxHeaderBytes = 1 << 20;

/** Operands by opcode: `t` is a string, `n` a number. */
const fields = new Map([
  // Auxiliary field.
  [0xfa, 'tt'],
  // Function library.
  [0xf5, 't'],
  // Database selector.
  [0xfe, 'n'],
]);
const sizes = 0xfb;
const end = 0xff;

/**
 * Counts the keys without a TTL in the first database. Other keys may expire before they are verified. Returns
 * `undefined` if more bytes are needed, and `null` if the header has no count.
 */
export function persistentKeys(head: Buffer): number | null | undefined {
  try {
    return readHead(head);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return head.length > maxHeaderBytes ? null : undefined;
  }
}

/** Throws a RangeError if the header is incomplete. */
function readHead(head: Buffer): number | null {
  // Skip the magic string and the format version.
  let place = 9;
  const read = (bytes: number): number => {
    place += bytes;
    return head.readUIntBE(place - bytes, bytes);
  };
  const number = (): number => {
    const first = read(1);
    if (first < 0x40) return first;
    if (first < 0x80) return ((first & 0x3f) << 8) | read(1);
    if (first === 0x80) return read(4);
    // Special string encodings: an integer of this many bytes, or compressed.
    if (first !== 0xc3) return 1 << (first & 0x3f);
    const packed = number();
    number();
    return packed;
  };
  for (;;) {
    const field = read(1);
    if (field === end) return 0;
    if (field === sizes) return number() - number();
    const parts = fields.get(field);
    if (parts === undefined) return null;
    for (const part of parts) {
      const found = number();
      if (part === 't') place += found;
    }
  }
}
