import { messageOf } from '../../../errors/catalogue.ts';
import type { Following, SourceDriver, SourceLink, SourceSession } from '../../../reconciler/source.ts';
import { allowWrites, keepReadOnly, staysReadOnly, withOwnWrites } from '../client/read-only.ts';
import { mysqlError } from '../errors.ts';
import { enableEvents, parked } from '../events.ts';
import { countOf, includes } from '../gtids.ts';
import { updateAccounts } from './accounts.ts';
import { channelKeeper, endChannel, type Failure, removeChannel } from './channel.ts';
import { checkSource } from './check.ts';
import { differencesBetween } from './compare.ts';
import { type Copy, copiedGtid, discard, markCopied, startCopy } from './copy.ts';
import { atMember, atSource, errnoOf, type Session } from './sessions.ts';
import { executedQuery } from './snapshot.ts';

/** Follows `spec.source`: a first copy, and then a GTID channel on the primary. See also situations/source.ts. */
export const sourceDriver: SourceDriver = { open };

/** Each attempt blocks the source's writes for a moment, so the wait doubles up to this. */
const maxBackoffMs = 5 * 60_000;

interface Server {
  gtids: string;
  isPrimary: boolean;
  isOffline: boolean;
  groupSize: number;
  groupName: string;
  /** No member of its group takes writes, also not after an election. */
  isFenced: boolean;
}

/** For members of either side. */
async function serverAt(session: Session): Promise<Server> {
  const members = 'performance_schema.replication_group_members';
  const row = await session.one<{ role: string | null; size: number; name: string; isFenced: number }>(
    `SELECT (SELECT CONCAT(member_state, ' ', member_role) FROM ${members} WHERE member_id = @@server_uuid) AS role,
      (SELECT COUNT(*) FROM ${members}) AS size, @@group_replication_group_name AS name,
      @@super_read_only AND ${staysReadOnly} AS isFenced`,
  );
  const isPrimary = row.role === 'ONLINE PRIMARY';
  return {
    // Read last: it is final if the server was fenced before.
    gtids: await executedAt(session),
    isPrimary,
    isOffline: row.role === null || row.role.startsWith('OFFLINE'),
    groupSize: Number(row.size),
    groupName: row.name,
    // A secondary may lag behind.
    isFenced: isPrimary && Boolean(row.isFenced),
  };
}

const executedAt = async ({ one }: Session): Promise<string> =>
  (await one<{ gtids: string }>(executedQuery)).gtids;

const subtract = async ({ one }: Session, all: string, ...parts: string[]): Promise<string> =>
  (
    await one<{ gtids: string }>("SELECT REPLACE(GTID_SUBTRACT(?, ?), '\\n', '') AS gtids", [
      all,
      parts.filter(Boolean).join(','),
    ])
  ).gtids;

const isEmpty = ({ isOffline, gtids }: Server): boolean => isOffline && gtids === '';

function assertPrimary({ isPrimary }: Server, host: string | undefined): void {
  if (!isPrimary) throw mysqlError('MYSQL_UNREACHABLE', `${host} is not the primary of a group`);
}

const copying = (progress: string): Following => ({ copying: progress, isCaughtUp: false });

/** `extra`: the cluster's transactions that the source lacks. */
function divergence(own: Server, extra: string, isStandby: boolean): Failure | undefined {
  if (extra === '' && includes(own.gtids, copiedGtid)) return undefined;
  const remedy = isStandby
    ? 'save what you need, and run "quorate demote --discard"'
    : 'delete this cluster and its PVCs, and migrate again';
  const problem =
    extra === ''
      ? `the cluster has data that is no copy of the source: ${remedy}`
      : `the cluster has ${countOf(extra)} transactions that the source lacks: ${remedy}. They are ${extra}`;
  return { problem, isOfData: true };
}

function open(link: SourceLink): SourceSession {
  const { isStandby } = link;
  const keepChannel = channelKeeper(link);
  let copy: Copy | undefined;
  let failedCopies = 0;

  const atPrimary = <Result>(run: (member: Session, own: Server, host: string) => Promise<Result>) => {
    const { primary: host } = link.order();
    return atMember(link, host, async (member) => run(member, await serverAt(member), host ?? ''));
  };

  /** The source may have changed since the first check, and a demoted cluster never had one. */
  const checkAgain = async (): Promise<string | undefined> =>
    (await checkSource(link)).problems.join('; ') || undefined;

  async function beginCopy(host: string): Promise<Following> {
    if (link.order().members.length > 1)
      throw mysqlError('MYSQL_UNREACHABLE', `${host} has lost its data: waiting for another primary`);
    const { error, atMs = 0 } = copy?.end ?? {};
    if (error && Date.now() < atMs + Math.min(5000 * 2 ** failedCopies, maxBackoffMs)) throw error;
    const problem = await checkAgain();
    if (problem) return { ...copying('waiting for the source'), problem };
    failedCopies = error ? failedCopies + 1 : 0;
    copy = startCopy(link, host);
    return copying(copy.progress);
  }

  /** The runbook removes the other members when it sees this report. */
  async function beginAgain(member: Session, own: Server): Promise<Following> {
    const problem = await checkAgain();
    if (problem) return { problem, isCaughtUp: false };
    if (own.groupSize === 1 && link.order().members.length === 1) {
      await removeChannel(member);
      await discard(member);
    }
    return copying("discarding the cluster's data");
  }

  const readSource = () =>
    atSource(link, async (source) => {
      const { isEncrypted } = source;
      if (!isStandby) return { isEncrypted, gtids: await executedAt(source), isWritable: undefined };
      const { gtids, isFenced } = await serverAt(source);
      return { isEncrypted, gtids, isWritable: !isFenced };
    });

  async function stream(member: Session, own: Server, host: string): Promise<Following> {
    await keepReadOnly(member.ask);
    const source = await readSource().catch((error: unknown) => {
      if (!isStandby || errnoOf(error) === undefined) throw error;
      return messageOf(error);
    });
    // A source that refuses this login may still take writes from its clients.
    if (typeof source === 'string') return { problem: source, isCaughtUp: false, isSourceWritable: true };
    const { gtids: position, isWritable: isSourceWritable } = source;
    // In a migration the group writes accounts itself.
    const local = isStandby ? '' : `${own.groupName}:1-${Number.MAX_SAFE_INTEGER}`;
    const extra = await subtract(member, own.gtids, position, copiedGtid, local);
    // After a demotion, the other side is still catching up with this one.
    const isAhead = extra !== '' && isSourceWritable === false;
    const failure = isAhead
      ? undefined
      : (divergence(own, extra, isStandby) ?? (await keepChannel(member, host, source.isEncrypted)));
    if (failure?.isOfData && link.order().mayDiscard && isSourceWritable)
      return { ...(await beginAgain(member, own)), isSourceWritable };
    if (failure) return { problem: failure.problem, position, isCaughtUp: false, isSourceWritable };
    const applied = await executedAt(member);
    const amount = countOf(await subtract(member, position, applied));
    const isCaughtUp = amount === 0 && includes(applied, link.order().position ?? '');
    return { lag: { amount, unit: 'transactions' }, position, isCaughtUp, isSourceWritable };
  }

  /** Fences a standby's former source, and returns its transactions. */
  const finalGtids = (): Promise<string> =>
    atSource(link, async (source) => {
      if (!isStandby) return executedAt(source);
      assertPrimary(await serverAt(source), link.server?.host);
      await keepReadOnly(source.ask);
      return executedAt(source);
    });

  return {
    check: () => checkSource(link),

    async follow() {
      if (copy && !copy.end) return copying(copy.progress);
      return atPrimary(async (member, own, host) => {
        if (isEmpty(own)) return beginCopy(host);
        if (copy && !own.isPrimary) return copying('starting the group');
        assertPrimary(own, host);
        copy = undefined;
        return stream(member, own, host);
      });
    },

    compare: () =>
      atPrimary((member) =>
        atSource(link, async (source) => {
          if (!isStandby) await updateAccounts(source, member);
          return differencesBetween(source, member, isStandby);
        }),
      ),

    async detach() {
      await copy?.abort();
      await atPrimary(async (member, own, host) => {
        // A forced promotion keeps what has been copied so far.
        if (isEmpty(own)) await markCopied(link, member, '');
        assertPrimary(own, host);
        // It may have returned since a forced promotion was accepted.
        if (isStandby && own.isFenced && (await readSource().catch(() => undefined))?.isWritable)
          throw mysqlError('MYSQL_REFUSED', 'the source takes writes again: demote it');
        await endChannel(member, link.signal);
        await allowWrites(member.ask);
        await enableEvents(member.ask, parked);
      });
    },

    async cleanUp() {
      // Former primaries and clones have a stopped channel. It holds no password, so an unreachable member may keep it.
      await Promise.allSettled(link.order().members.map((host) => atMember(link, host, removeChannel)));
      // A migration has left nothing on its source, which may be gone already.
      const gtids = await finalGtids().catch((error: unknown) => (isStandby ? Promise.reject(error) : ''));
      const missed = await atPrimary((member, own) => subtract(member, gtids, own.gtids));
      return missed === ''
        ? undefined
        : `the former source has ${countOf(missed)} transactions that this cluster lacks: ${missed}`;
    },

    demote: () =>
      atPrimary(async (member, own, host) => {
        if (isEmpty(own)) return '';
        assertPrimary(own, host);
        await keepReadOnly(member.ask);
        // The other side has this GTID from its first copy, but cannot send it.
        if (!includes(own.gtids, copiedGtid))
          await withOwnWrites(member.ask, async () => {
            const statements = [
              `SET gtid_next = '${copiedGtid}'`,
              'BEGIN',
              'COMMIT',
              'SET gtid_next = AUTOMATIC',
            ];
            for (const statement of statements) await member.ask(statement);
          });
        return executedAt(member);
      }),
  };
}
