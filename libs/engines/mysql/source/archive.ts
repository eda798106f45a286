import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Following,
  messageOf,
  QuorateError,
  type SourceLink,
  type SourceSession,
} from '../../../sdk/internal/plan.ts';
import { isPreviousGtids } from '../backup/binlog-events.ts';
import { keepReadOnly } from '../client/read-only.ts';
import { includes } from '../gtids.ts';
import { archivedEvents, serverIdOf } from './archived-events.ts';
import { type BinlogServer, serveBinlog } from './binlog-server.ts';
import { channelKeeper } from './channel.ts';
import { serverIdProblem } from './check.ts';
import { assertPrimary, atPrimary, demote, executedAt, fence, removeChannels, takeWrites } from './group.ts';
import { ignoring, type Session } from './sessions.ts';
import { channel, sourceSettings } from './settings.ts';

/**
 * A standby that has only its source's archive. The members were restored from the newest backup there. The channel
 * leads to this pod, which serves the archived binlog. The applier skips the GTIDs that it has.
 */

type Archive = NonNullable<SourceLink['archive']>;

/** A replica reconnects after a minute of silence, and would fetch a whole file again. */
const keepAliveMs = 10_000;

/** After this long without an event, the archive has no more. It is listed every two seconds. */
const drainedMs = 5000;

/** The source's archiver writes every ten seconds, so the age of the last applied transaction is the lag. */
const lagQuery = `SELECT TIMESTAMPDIFF(SECOND, MAX(last_applied_transaction_original_commit_timestamp), NOW()) AS seconds
  FROM performance_schema.replication_applier_status_by_worker
  WHERE channel_name = '${channel}' AND last_applied_transaction <> ''`;

/** The archiver's table replicates. A server with a file's row has every transaction of the earlier files. */
async function firstFile({ one }: Session): Promise<string> {
  const row = await one<{ file: string | null }>('SELECT MAX(file) AS file FROM quorate.log').catch(
    ignoring(1049, 1146),
  );
  if (!row?.file) throw new QuorateError('LOG_INTERRUPTED', 'the backup was taken before archiving began');
  return row.file;
}

export function openArchive(link: SourceLink, archive: Archive): SourceSession {
  const keepChannel = channelKeeper(link);
  let server: (BinlogServer & { certificate: string | undefined }) | undefined;
  let [trouble, lastEventMs]: [string | undefined, number] = [undefined, Date.now()];
  link.signal.addEventListener('abort', () => server?.close());

  async function* events(replicaId: number, ended: AbortSignal): AsyncGenerator<Buffer> {
    try {
      const file = await atPrimary(link, firstFile);
      const all = archivedEvents(archive({ file, offset: 0 }));
      // Previous_gtids means nothing to a replica, and may repeat.
      let keepAlive: Buffer | undefined;
      for (let next = all.next(); ;) {
        const result = await orSilence(next, ended);
        if (result?.done) return;
        const event = result?.value ?? keepAlive;
        if (result) [trouble, lastEventMs, next] = [undefined, Date.now(), all.next()];
        // It may fail while the replica is busy, or after it has left.
        next.catch(() => undefined);
        if (!event) continue;
        if (isPreviousGtids(event)) keepAlive = Buffer.from(event);
        // The replica would silently drop it.
        if (serverIdOf(event) === replicaId)
          throw new QuorateError(
            'LOG_INTERRUPTED',
            `the source has used server_id ${replicaId}: change spec.baseServerId`,
          );
        yield event;
      }
    } catch (error) {
      if (!ended.aborted) trouble = messageOf(error);
      throw error;
    }
  }

  const follow = (): Promise<Following> =>
    atPrimary(link, async (member, own, host) => {
      assertPrimary(own, host);
      // An archive cannot show whether it continues this cluster's own transactions.
      if (link.order().demotedAt !== undefined) {
        await keepReadOnly(member.ask);
        const problem =
          'a demoted cluster cannot follow an archive: set spec.source.host, or create it again';
        return { problem, isCaughtUp: false };
      }
      await fence(member, own);
      // A copy, because a renewal may come while the server starts.
      const tls = structuredClone(link.access().tls);
      if (!server || server.certificate !== tls?.certificate) {
        server?.close();
        const started = await serveBinlog({ address: member.localAddress, tls, events });
        server = { ...started, certificate: tls?.certificate };
      }
      const { port, password } = server;
      const source = { host: member.localAddress, port, username: 'archive', password, tls: undefined };
      const failure = await keepChannel(member, host, { ...source, isEncrypted: tls !== undefined });
      if (failure) return { problem: failure.problem, isCaughtUp: false };
      const { seconds } = await member.one<{ seconds: number | null }>(lagQuery);
      const { position } = link.order();
      const isCaughtUp = position !== undefined && includes(await executedAt(member), position);
      const lag = seconds === null ? undefined : { amount: Number(seconds), unit: 'seconds' as const };
      return { trouble, lag, position, isCaughtUp };
    });

  return {
    async check() {
      // The newest file.
      for await (const event of archivedEvents(archive({ file: '9'.repeat(15), offset: 0 }))) {
        const { baseServerId } = sourceSettings.parse(link.settings);
        const problem = serverIdProblem(serverIdOf(event), baseServerId, true);
        return { problems: problem ? [problem] : [], skipped: [] };
      }
      throw new QuorateError('LOG_INTERRUPTED', 'the archive is empty');
    },

    follow,

    /** There is no server to compare with. */
    compare: async () => [],

    async detach() {
      // The rest of the archive is all that is left of a lost source.
      const startMs = Date.now();
      const isFollowing =
        link.order().isForced && (await atPrimary(link, async (_member, own) => own.isFenced));
      while (isFollowing && Date.now() < Math.max(lastEventMs, startMs) + drainedMs) {
        if ((await follow()).problem) break;
        await sleep(200, undefined, { signal: link.signal });
      }
      await atPrimary(link, (member, own, host) => takeWrites(link, member, own, host));
      server?.close();
      server = undefined;
    },

    async cleanUp() {
      await removeChannels(link);
      return undefined;
    },

    demote: () => demote(link),
  };
}

/** `undefined` if the promise takes longer than `keepAliveMs`. */
async function orSilence<Result>(promise: Promise<Result>, ended: AbortSignal): Promise<Result | undefined> {
  ended.throwIfAborted();
  let timer: NodeJS.Timeout | undefined;
  const silence = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), keepAliveMs);
  });
  return Promise.race([promise, silence]).finally(() => clearTimeout(timer));
}
