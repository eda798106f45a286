import { randomBytes } from 'node:crypto';
import type { TestContext } from 'node:test';
import { sourceDriver } from '../../../libs/engines/mysql/source/index.ts';
import type { Order, SourceReport } from '../../../libs/members/source/job.ts';
import type { SourceLink, SourceServer } from '../../../libs/reconciler/source.ts';
import { runSource } from '../../../services/backup/source.ts';
import { until } from '../../support/wait.ts';
import { version } from './programs.ts';
import { limitMs, password, type Server } from './servers.ts';

/** The source pod of a member. The test gives the orders. */

export interface Follower {
  /** Resolves with the first report that is done or has problems. */
  order(phase: Order['phase'], more?: Partial<Order>): Promise<SourceReport>;
  /** Gives an order, and does not wait. */
  enter(phase: Order['phase'], more?: Partial<Order>): void;
  follow(): void;
  reports(what: string, matches: (report: SourceReport) => unknown): Promise<SourceReport>;
  firstCopy(): Promise<void>;
}

export function followerOf(
  t: TestContext,
  member: Server,
  server: Partial<SourceServer> & { host: string },
  isStandby: boolean,
  own: Partial<Pick<SourceLink, 'adoption' | 'settings' | 'signal'>> = {},
): Follower {
  let order: Order = { phase: 'Promoted', sinceMs: 0, primary: member.host, members: [member.host] };
  let last: SourceReport | undefined;
  const { signal } = t;
  const link = {
    ...{ isStandby, version, signal, id: randomBytes(4).toString('hex'), roomBytes: undefined },
    server: { port: 3306, username: 'root', password, tls: undefined, ...server },
    settings: { baseServerId: member.baseServerId, variables: {} },
    order: () => order,
    access: () => ({ password, signal }),
    ...own,
  };
  const report = (next: SourceReport): void => {
    if (next.problems && String(next.problems) !== String(last?.problems))
      console.log(next.problems.join('\n'));
    last = next;
  };
  // It ends only by the signal.
  runSource({ driver: sourceDriver, link, report }).catch(() => undefined);
  const enter = (phase: Order['phase'], more: Partial<Order> = {}): void => {
    order = { ...more, phase, sinceMs: order.sinceMs + 1, primary: member.host, members: [member.host] };
  };
  const reports: Follower['reports'] = (what, matches) =>
    until(what, () => last?.sinceMs === order.sinceMs && Boolean(matches(last)) && last, limitMs);
  return {
    reports,
    enter,
    follow: () => enter('Following'),
    order(phase, more) {
      enter(phase, more);
      return reports(`${phase} ends`, ({ isDone, problems }) => isDone || problems);
    },
    async firstCopy() {
      enter('Following');
      const { problems } = await reports(
        'it is copied',
        ({ activity, problems }) => problems || activity === 'starting the group',
      );
      if (problems) throw new Error(problems.join('; '));
      await member.beginGroup(true);
      await reports('it streams', ({ lag, problems }) => lag || problems);
    },
  };
}
