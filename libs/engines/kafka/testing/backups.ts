import { Readable } from 'node:stream';
import type { StoredFile } from '../../../sdk/engine.ts';
import { groupsFile, topicsFile } from '../backup/files.ts';

/** The files of a backup with these empty topics. */
export function backupOfTopics(...names: string[]): StoredFile[] {
  const topics = names.map((name) => ({ name, partitions: 1, copies: 1, file: 'empty', config: {} }));
  return Object.entries({ [topicsFile]: JSON.stringify(topics), [groupsFile]: '[]', empty: '' }).map(
    ([name, text]) => ({ name, read: (use) => use(Readable.from([Buffer.from(text)])) }),
  );
}
