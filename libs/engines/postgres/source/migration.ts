import type { SourceLink, SourceSession } from '../../../sdk/internal/plan.ts';
import { dumpFollower } from '../adoption/dump.ts';
import { connect } from './connections.ts';
import { copyOf } from './copy.ts';
import { leftBehind } from './left-behind.ts';
import { logicalCopy } from './logical.ts';
import { checkMigration, skippedOf } from './migration-check.ts';
import { cleanUpSource, detachTarget } from './migration-end.ts';
import { settingsSchema } from './settings.ts';
import { otherSortOrders } from './sort-orders.ts';
import { upstreamsOf } from './users-subscriptions.ts';

/** A migration from `spec.source`. It is online, unless an adoption asks for a dump. */
export function migrationSession(link: SourceLink): SourceSession {
  const connections = connect(link);
  const { source, primary } = connections;
  const { locked, ...copy } = logicalCopy(link, connections);
  const cleanUp = cleanUpSource(link, source, primary);
  const { databases: excluded = [] } = settingsSchema.parse(link.settings).exclude ?? {};
  const warnings = (): string[] =>
    locked.size > 0
      ? [
          `these roles were locked on the source, and cannot log in here until ALTER ROLE … LOGIN: ${[...locked].join(', ')}`,
        ]
      : [];
  return {
    ...copy,
    check: () => checkMigration(link, source),
    compare: async (isAtRest) => [
      ...(link.adoption?.isDump ? [] : await leftBehind(link, source)),
      ...(await copy.compare(isAtRest)),
    ],
    follow: async () =>
      link.order().position === undefined
        ? { upstreams: await upstreamsOf(source(), excluded), ...(await copy.follow()) }
        : { isCaughtUp: false, problem: 'only a standby can be promoted after a position' },
    ...(link.adoption?.isDump && { follow: dumpFollower(link, connections) }),
    skipped: async () => [
      ...warnings(),
      ...(await skippedOf(link, source)),
      ...(await otherSortOrders(copyOf(link, connections))),
    ],
    detach: () => detachTarget(copyOf(link, connections)),
    cleanUp: async () => [(await cleanUp()) ?? [], warnings()].flat().join('; ') || undefined,
  };
}
