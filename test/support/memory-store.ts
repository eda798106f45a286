import { hash } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { zstdCompressSync } from 'node:zlib';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { type ArchiveSegment, segmentName } from '../../libs/members/backup/archive-segments.ts';
import { prefixOf, type Store, withList } from '../../libs/store/store.ts';

/** A stretch whose names are computed when they are listed, so that millions take no memory. Each segment is one byte. */
export interface VirtualStretch {
  folder: string;
  count: number;
  segment(number: number): Pick<ArchiveSegment, 'untilMs' | 'file' | 'offset'>;
}

export type MemoryStore = Store & { counted: { requests: number; names: number } };

const content = { sizeBytes: 1, sha256: hash('sha256', 'x'), isCompressed: true } as const;

/** An object store in memory, which counts its requests and the names that it lists. */
export function memoryStore(stretch?: VirtualStretch): MemoryStore {
  const objects = new Map<string, Buffer>();
  const counted = { requests: 0, names: 0 };
  const [stem, packed] = [`${stretch?.folder}/format-2/`, zstdCompressSync('x')];
  const present = new Uint8Array((stretch?.count ?? 0) + 1).fill(1, 1);
  const numberOf = (name: string): number =>
    name.startsWith(stem) ? Number.parseInt(name.slice(stem.length), 10) : 0;
  function* namesWith(prefix: string, isShallow = false): Generator<string> {
    const cut = (name: string): string =>
      (isShallow && name.slice(0, name.indexOf('/', prefix.length) + 1)) || name;
    const stored = [...objects.keys()].filter((name) => name.startsWith(prefix));
    if (stretch && isShallow && stem.startsWith(prefix)) stored.push(stem);
    else if (stretch && (prefix.startsWith(stem) || stem.startsWith(prefix))) {
      const digits = prefix.slice(stem.length);
      const last = Math.min(stretch.count, Number(digits.padEnd(9, '9')));
      for (let number = Number(digits.padEnd(9, '0')); number <= last; number++)
        if (present[number])
          yield segmentName({ stretch: stretch.folder, number, ...content, ...stretch.segment(number) });
    }
    yield* new Set(stored.map(cut).sort());
  }
  const store = withList({
    async write(name, source) {
      counted.requests++;
      objects.set(name, await buffer(source));
    },
    async read(name) {
      counted.requests++;
      const data = present[numberOf(name)] ? packed : objects.get(name);
      if (!data) throw new QuorateError('BACKUP_MISSING', name);
      return Readable.from([data], { objectMode: false });
    },
    async *scan(folder, _signal, { isShallow, pageSize = 1000 } = {}) {
      const page: string[] = [];
      counted.requests++;
      for (const name of namesWith(prefixOf(folder), isShallow)) {
        if (page.length === pageSize) {
          yield page.splice(0);
          counted.requests++;
        }
        counted.names++;
        page.push(name);
      }
      yield page;
    },
    async delete(name) {
      counted.requests++;
      present[numberOf(name)] = 0;
      objects.delete(name);
    },
  });
  return { ...store, counted };
}
