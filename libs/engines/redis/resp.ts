/** The server's side of the Redis protocol, for the relay of a source and for the Sentinel endpoint. */

/** The first command and its length in bytes, if it is complete. A replica sends line breaks while it loads. */
export function firstCommand(bytes: Buffer): { words: string[]; length: number } | undefined {
  const text = bytes.toString('latin1');
  const [head, count] = /^\n*\*(\d+)\r\n/.exec(text) ?? [];
  if (head === undefined) return text.startsWith('\n') ? { words: [], length: 1 } : undefined;
  const words: string[] = [];
  let length = head.length;
  while (words.length < Number(count)) {
    const [prefix, size] = /^\$(\d+)\r\n/.exec(text.slice(length)) ?? [];
    if (prefix === undefined) return undefined;
    const start = length + prefix.length;
    length = start + Number(size) + 2;
    if (length > bytes.length) return undefined;
    words.push(bytes.subarray(start, length - 2).toString());
  }
  return { words, length };
}

/** A reply that RESP3 marks as out of band, such as a Pub/Sub message. */
export class Push {
  readonly items: Reply[];

  constructor(...items: Reply[]) {
    this.items = items;
  }
}

/** A simple string such as OK, or with `isError` an error. */
export class Line {
  readonly text: string;
  readonly isError: boolean;

  constructor(text: string, isError = false) {
    this.text = text;
    this.isError = isError;
  }
}

/** A `string` is a bulk string, and `null` a missing array. */
export type Reply = string | number | null | Line | Push | Reply[] | Map<string, Reply>;

export function encode(reply: Reply, protocol: 2 | 3): string {
  const all = (items: Reply[]): string => items.map((item) => encode(item, protocol)).join('');
  if (reply === null) return protocol === 3 ? '_\r\n' : '*-1\r\n';
  if (typeof reply === 'string') return `$${Buffer.byteLength(reply)}\r\n${reply}\r\n`;
  if (typeof reply === 'number') return `:${reply}\r\n`;
  // An error may quote the client's text.
  if (reply instanceof Line)
    return `${reply.isError ? '-' : '+'}${reply.text.replaceAll(/[\r\n]/g, ' ')}\r\n`;
  if (reply instanceof Push)
    return `${protocol === 3 ? '>' : '*'}${reply.items.length}\r\n${all(reply.items)}`;
  if (reply instanceof Map)
    return `${protocol === 3 ? `%${reply.size}` : `*${2 * reply.size}`}\r\n${all([...reply].flat())}`;
  return `*${reply.length}\r\n${all(reply)}`;
}
