import type { SourceDriver } from '../../../reconciler/source.ts';
import { openArchive } from './archive.ts';
import { openStream } from './stream.ts';

/** Follows `spec.source` by a GTID channel on the group's primary. See also situations/source.ts. */
export const sourceDriver: SourceDriver = {
  open: (link) => (link.archive ? openArchive(link, link.archive) : openStream(link)),
};
