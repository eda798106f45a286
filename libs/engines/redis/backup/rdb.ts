/** What a snapshot of Redis says before its first key, in its own format (RDB: rdb.c there). Pure. */

/** Functions of users stand there, too. Longer ones are not waited for, in bytes. */
const longestHead = 1 << 20;

/** What each field there consists of: texts and numbers. */
const fields = new Map([
  // Something about itself.
  [0xfa, 'tt'],
  // A library of functions.
  [0xf5, 't'],
  // The number of the database that follows.
  [0xfe, 'n'],
]);
const sizes = 0xfb;
const end = 0xff;

/**
 * How many keys its first database has that never expire: others may be gone before anybody looks. `undefined`: that is still to be
 * read. `null`: it does not say.
 */
export function lastingKeys(head: Buffer): number | null | undefined {
  try {
    return readHead(head);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return head.length > longestHead ? null : undefined;
  }
}

/** Throws a RangeError where the rest is missing. */
function readHead(head: Buffer): number | null {
  // Its name and the number of its format come first.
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
    // Of a text, these say that it is a number of so many bytes, or packed.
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
