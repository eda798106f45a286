import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { KubeObject } from '../../libs/kube/object.ts';

/** What earlier releases have stored: fixtures/<commit>/<cluster>.<kind>. They are never regenerated. */
export interface Fixture {
  release: string;
  name: string;
  path: string;
}

export const fixturesOf = (kind: 'quorate' | 'objects.json.gz' | 'backup.tar.zst'): Fixture[] =>
  globSync(join(import.meta.dirname, `fixtures/*/*.${kind}`))
    .sort()
    .map((path) => ({ release: basename(dirname(path)), name: basename(path, `.${kind}`), path }));

/** The custom resource comes first. */
export const objectsOf = ({ path }: Fixture): KubeObject[] =>
  JSON.parse(String(gunzipSync(readFileSync(path))));
