import { constants, mkdir, open, symlink } from 'node:fs/promises';
import { dirname, join, normalize } from 'node:path';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { byteReader } from '../../libs/members/backup/byte-reader.ts';
import { blockBytes, changeIn, entryOf, padded } from '../../libs/members/backup/tar.ts';
import { inParallel } from './concurrency.ts';

/** Unpacks a tar archive as it arrives, and syncs it. Quorate's image has no tar. */
export async function untar(source: AsyncIterable<Buffer>, folder: string): Promise<void> {
  const reader = byteReader(source);
  const made = new Set<string>();
  const links: [target: string, path: string][] = [];
  const damaged = (why: string) => new QuorateError('BACKUP_DAMAGED', `the archive ${why}`);
  async function makeFolder(path: string): Promise<void> {
    if (!made.has(path)) await mkdir(path, { recursive: true });
    made.add(path);
  }
  try {
    await makeFolder(folder);
    for (let longName: string | undefined; ;) {
      const header = await reader.read(blockBytes);
      const entry = entryOf(header);
      if (!entry && header.some(Boolean)) throw damaged('has a damaged header');
      if (!entry) break;
      const { type, sizeBytes, linkName } = entry;
      if (type === 'L' && sizeBytes < 1 << 16) {
        longName = (await reader.read(padded(sizeBytes))).toString().split('\0')[0];
        continue;
      }
      const name = normalize(longName ?? entry.name);
      longName = undefined;
      if (/^(\/|\.\.(\/|$))/.test(name)) throw damaged(`has a path outside its folder: ${name}`);
      const change = changeIn(name);
      const path = join(folder, change?.file ?? name).replace(/\/$/, '');
      await makeFolder(type === '5' ? path : dirname(path));
      if (type === '2') links.push([linkName, path]);
      if (type === '2' || type === '5') continue;
      if (type !== '0') throw damaged(`has an entry of type ${type}: ${name}`);
      await using file = await open(path, change ? constants.O_WRONLY | constants.O_CREAT : 'w');
      const { offset = 0 } = change ?? {};
      if (change && sizeBytes === 0 && (await file.stat()).size < offset) await file.truncate(offset);
      let written = 0;
      for await (const slice of reader.slices(sizeBytes))
        for (const end = written + slice.length; written < end;)
          written += (
            await file.write(slice, slice.length - (end - written), end - written, offset + written)
          ).bytesWritten;
      if (written < sizeBytes) throw damaged(`ends within ${name}`);
      await reader.read(padded(sizeBytes) - sizeBytes);
      made.add(path);
    }
    // The source reports a failed check only at its end.
    for await (const _padding of reader.slices(Number.POSITIVE_INFINITY));
  } finally {
    await reader.close();
  }
  // Last, so that no file is written through one.
  for (const [target, path] of links) await symlink(target, path);
  await inParallel([...made], async (path) => {
    await using file = await open(path);
    await file.sync();
  });
}
