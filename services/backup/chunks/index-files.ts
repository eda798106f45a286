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
  part: string;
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
      const [key = '', ids = '', ...part] = line.split('\t');
      return { key, chain: ids.split(' '), part: part.join('\t') };
    });
}

export interface IndexWriter {
  add(line: IndexLine): Promise<void>;
  /** Resolves with the SHA-256 of each file, which has been read back. */
  end(): Promise<string[]>;
  /** In place of `end`: yields all lines again, and deletes the files. */
  takeBack(): AsyncGenerator<IndexLine>;
}

export function indexWriter(place: IndexPlace): IndexWriter {
  const sums: string[] = [];
  let lines: IndexLine[] = [];
  async function flush(): Promise<void> {
    const content = lines
      .map(({ key, chain, part }) => `${key}\t${chain.join(' ')}\t${part.replaceAll('\n', ' ')}\n`)
      .join('');
    lines = [];
    const index = sums.push(hash('sha256', content)) - 1;
    const source = Readable.from([Buffer.from(content)], { objectMode: false });
    await place.store.write(nameOf(place.folder, index), source, place.signal);
    await readFile(place, index, sums[index]);
  }
  return {
    async add(line) {
      if (lines.push(line) === linesPerFile) await flush();
    },
    async *takeBack() {
      for (const [index, sum] of sums.entries()) {
        yield* await readFile(place, index, sum);
        // The credentials may not delete, and the file does no harm.
        await place.store.delete(nameOf(place.folder, index), place.signal).catch(() => undefined);
      }
      yield* lines;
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
