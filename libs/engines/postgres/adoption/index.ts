import type { AdoptionDriver, SourceLink } from '../../../sdk/plan.ts';
import { clientPort } from '../pod/files.ts';
import { alterSystem, rowOf, sourceAt } from '../source/connections.ts';
import { sourceSettings } from '../source/settings.ts';
import { fenceOf } from './fence.ts';
import { loginsOf, survey } from './survey.ts';

export const adoption: AdoptionDriver = {
  images: /^(postgres(ql)?|postgis|pgvector)$/,
  port: clientPort,
  logins: loginsOf,
  survey,
  settings: sourceSettings,
  fence: fenceOf,
  prepare: raiseWalLevel,
};

async function raiseWalLevel(link: SourceLink): Promise<string | undefined> {
  using ended = new DisposableStack();
  const { signal } = ended.adopt(new AbortController(), (each) => each.abort());
  const source = sourceAt({ server: link.server, signal })();
  if ((await source.ask(`SELECT WHERE current_setting('wal_level') = 'logical'`)).length > 0)
    return undefined;
  await alterSystem(source, 'wal_level', 'logical');
  const { folder, mounts } = await rowOf<{ folder: string; mounts: string }>(
    source,
    `SELECT current_setting('data_directory') AS folder, pg_read_file('/proc/self/mounts', 0, 1000000) AS mounts`,
  );
  return mountOf(folder, mounts);
}

/** The image's own VOLUME may hide a PVC that is mounted above it. */
export const mountOf = (folder: string, mounts: string): string =>
  mounts
    .split('\n')
    .map((line) => line.split(' ')[1] ?? '/')
    .filter((point) => `${folder}/`.startsWith(`${point}/`))
    .reduce((longest, point) => (point.length > longest.length ? point : longest), '/');
