/** The headers of tar archives: ustar, with GNU's long names and large sizes. Pure. */

export const blockBytes = 512;

export interface TarEntry {
  name: string;
  /** `0` is a file, `2` a symbolic link, `5` a directory, and `L` holds the name of the next entry. */
  type: string;
  sizeBytes: number;
  linkName: string;
}

export const padded = (bytes: number): number => Math.ceil(bytes / blockBytes) * blockBytes;

export const endOfArchive = (): Buffer => Buffer.alloc(2 * blockBytes);

const text = (header: Buffer, from: number, bytes: number): string =>
  header.toString('utf8', from, from + bytes).split('\0')[0] ?? '';

/** The checksum's own field counts as spaces. */
const checksumOf = (header: Buffer): number =>
  header.reduce((sum, byte, at) => sum + (at >= 148 && at < 156 ? 32 : byte), 0);

/** `undefined` at the end of the archive, and for anything that is no header. */
export function entryOf(header: Buffer): TarEntry | undefined {
  if (header.length < blockBytes || Number.parseInt(text(header, 148, 8), 8) !== checksumOf(header))
    return undefined;
  const isLarge = header[124] === 0x80;
  const prefix = text(header, 257, 6) === 'ustar' ? text(header, 345, 155) : '';
  return {
    name: `${prefix && `${prefix}/`}${text(header, 0, 100)}`,
    type: text(header, 156, 1) || '0',
    sizeBytes: isLarge ? Number(header.readBigUInt64BE(128)) : Number.parseInt(text(header, 124, 12), 8) || 0,
    linkName: text(header, 157, 100),
  };
}

/** What precedes a file's content. It has no time, so an unchanged file gives the same bytes. */
export function headerOf(name: string, sizeBytes: number, type = '0'): Buffer {
  const header = Buffer.alloc(blockBytes);
  header.write(name, 0, 100);
  header.write(`${type === '5' ? '0000700' : '0000600'}\u00000000000\u00000000000`, 100);
  if (sizeBytes < 8 ** 11) header.write(sizeBytes.toString(8).padStart(11, '0'), 124);
  else {
    header[124] = 0x80;
    header.writeBigUInt64BE(BigInt(sizeBytes), 128);
  }
  header.write('00000000000', 136);
  header.write(type, 156);
  header.write('ustar  ', 257);
  header.write(`${checksumOf(header).toString(8).padStart(6, '0')}\0 `, 148);
  const nameBytes = Buffer.byteLength(name) + 1;
  if (nameBytes <= 100) return header;
  const long = Buffer.alloc(padded(nameBytes));
  long.write(name);
  return Buffer.concat([headerOf('././@LongLink', nameBytes, 'L'), long, header]);
}

export const paddingOf = (sizeBytes: number): Buffer => Buffer.alloc(padded(sizeBytes) - sizeBytes);

/**
 * An archive of files that changed while they were read ends with those changes. Such an entry's content belongs at
 * this offset of the file. An empty one extends the file to that size.
 */
export const changeName = (file: string, offset: number): string => `.changes/${offset}/${file}`;

export function changeIn(name: string): { file: string; offset: number } | undefined {
  const [, offset, file] = /^\.changes\/(\d+)\/(.+)$/s.exec(name) ?? [];
  return file === undefined ? undefined : { file, offset: Number(offset) };
}
