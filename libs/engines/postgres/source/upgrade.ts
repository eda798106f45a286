import type { SourceLink, SourceSession } from '../../../sdk/plan.ts';
import { clientSessions, isClosed } from '../client/query.ts';
import { fencingStandbys, formatSyncStandbys } from '../facts.ts';
import { connect } from './connections.ts';
import { logicalCopy } from './logical.ts';
import { physicalCopy } from './pg-upgrade.ts';

/** Copies the primary to the target of a major upgrade. situations/cutover.ts fences the one and promotes the other. */
export function upgradeSession(link: SourceLink): SourceSession {
  const connections = connect(link);
  const copy = (link.settings['upgrade'] === 'logical' ? logicalCopy : physicalCopy)(link, connections);
  const unused = (): Promise<never> => Promise.reject(new Error('a major upgrade has no such phase'));
  return {
    ...{ ...copy, check: unused, detach: unused, cleanUp: unused },
    async follow() {
      const isSourceWritable =
        (
          await connections
            .source()
            .ask(
              `SELECT WHERE ${isClosed} AND current_setting('synchronous_standby_names') = '${formatSyncStandbys(fencingStandbys)}' AND NOT EXISTS (${clientSessions})`,
            )
        ).length === 0;
      return { ...(await copy.follow()), isSourceWritable };
    },
  };
}
