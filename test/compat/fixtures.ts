import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync, zstdDecompressSync } from 'node:zlib';
import type { KubeObject } from '../../libs/kube/object.ts';
import { blockBytes, entryOf, padded } from '../../libs/members/backup/tar.ts';

/** What earlier releases have stored: fixtures/<commit>/<cluster>.<kind>. They are never regenerated. */
export interface Fixture {
  release: string;
  name: string;
  path: string;
}

export const fixturesOf = (
  kind:
    | 'quorate'
    | 'objects.json.gz'
    | 'resources.json.gz'
    | 'backup.tar.zst'
    | 'engine.txt'
    | 'sources.json.gz'
    | 'typed.txt',
): Fixture[] =>
  globSync(join(import.meta.dirname, `fixtures/*/*.${kind}`))
    .sort()
    .map((path) => ({ release: basename(dirname(path)), name: basename(path, `.${kind}`), path }));

/** The custom resource comes first. */
export const objectsOf = ({ path }: Fixture): KubeObject[] =>
  JSON.parse(String(gunzipSync(readFileSync(path))));

/** Writes the files of a backup fixture into a folder. Not by `tar`, since unit tests have only Node. */
export function unpack({ path }: Fixture, folder: string): void {
  let rest = zstdDecompressSync(readFileSync(path));
  let longName: string | undefined;
  for (;;) {
    const entry = entryOf(rest.subarray(0, blockBytes));
    if (!entry) return;
    const content = rest.subarray(blockBytes, blockBytes + entry.sizeBytes);
    const target = join(folder, longName ?? entry.name);
    if (entry.type === '5') mkdirSync(target, { recursive: true });
    if (entry.type === '0') writeFileSync(target, content);
    longName = entry.type === 'L' ? String(content.subarray(0, -1)) : undefined;
    rest = rest.subarray(blockBytes + padded(entry.sizeBytes));
  }
}

/** It opens the encrypted backups among the fixtures, and protects nothing. */
export const fixtureKey = 'AGE-SECRET-KEY-1JFQNLF7E92GCRN55YYN9DEHWYUH5TLNYNL4W63RF6JJZUCYJYYYQSXARKD';
