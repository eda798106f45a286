import { hash } from 'node:crypto';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Store } from '../../../libs/store/store.ts';
import type { Chain } from './objects.ts';

/**
 * A backup's chunks are listed in order in the text files `index-000001` and on, so that no list must fit in memory.
 * A line has a chunk's key, its ids and the name of its backup file, separated by tabs.
 */

const linesPerFile = 4096;

export interface IndexLine {
  key: string;
  chain: Chain;
}

interface IndexPlace {
  store: Store;
  /** The backup's own directory. */
  folder: string;
  signal: AbortSignal;
}

const nameOf = (folder: string, index: number): string =>
  `${folder}/index-${String(index + 1).padStart(6, '0')}`;

async function readFile(
  { store, folder, signal }: IndexPlace,
  index: number,
  sha256: string | undefined,
): Promise<IndexLine[]> {
  const name = nameOf(folder, index);
  const content = await text(await store.read(name, signal));
  if (hash('sha256', content) !== sha256)
    throw new QuorateError('BACKUP_DAMAGED', `${name} failed its integrity check`);
  return content
    .split('\n')
    .slice(0, -1)
    .map((line) => {
      const [key = '', ids = ''] = line.split('\t');
      return { key, chain: ids.split(' ') };
    });
}

export interface IndexWriter {
  add(line: IndexLine, part: string): Promise<void>;
  /** Resolves with the SHA-256 of each file, which has been read back. */
  end(): Promise<string[]>;
}

export function indexWriter(place: IndexPlace): IndexWriter {
  const sums: string[] = [];
  let lines: string[] = [];
  async function flush(): Promise<void> {
    const content = lines.join('');
    lines = [];
    const index = sums.push(hash('sha256', content)) - 1;
    const source = Readable.from([Buffer.from(content)], { objectMode: false });
    await place.store.write(nameOf(place.folder, index), source, place.signal);
    await readFile(place, index, sums[index]);
  }
  return {
    async add({ key, chain }, part) {
      if (lines.push(`${key}\t${chain.join(' ')}\t${part.replaceAll('\n', ' ')}\n`) === linesPerFile)
        await flush();
    },
    async end() {
      if (lines.length > 0) await flush();
      return sums;
    },
  };
}

export type IndexReader = (from: number, count: number) => AsyncGenerator<IndexLine>;

/** It keeps the last file, which usually has the next backup file's lines too. */
export function indexReader(place: IndexPlace, sums: string[]): IndexReader {
  let last: { index: number; lines: IndexLine[] } | undefined;
  return async function* (from, count) {
    for (let number = from; number < from + count; number++) {
      const index = Math.floor(number / linesPerFile);
      const file = last?.index === index ? last : { index, lines: await readFile(place, index, sums[index]) };
      last = file;
      const line = file.lines[number % linesPerFile];
      if (!line) throw new QuorateError('BACKUP_DAMAGED', `${nameOf(place.folder, index)} is too short`);
      yield line;
    }
  };
}
