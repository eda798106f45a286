import type { Document } from 'mongodb';
import {
  addressOf,
  type BackupHold,
  behindBy,
  type Connection,
  type MemberOptions,
  messageOf,
  ofFileSystem,
  QuorateError,
  readingOfProgress,
  readingOfSilence,
  type TrustedName,
  type UserAdmin,
} from '../../../sdk/internal/engine.ts';
import { mongoError } from '../errors.ts';
import { type MemberFact, type MemberState, nameOf, type SetFact } from '../facts.ts';
import { clientPort, setName } from '../ports.ts';
import { app, type KnownUser, userSummaries } from './accounts.ts';
import { backupHoldsOf, backupLockOf, isFsyncLocked, unlock } from './backup-lock.ts';
import { isUnconfined } from './confinement.ts';
import { driftCheck } from './drift.ts';
import { driver } from './driver.ts';
import { isMonitor, isOfClient, kill, operationsAt } from './operations.ts';
import { resizeOplog } from './oplog-size.ts';
import { accessKeeper, accessOf } from './users.ts';
import { settingsCheck } from './verify-settings.ts';

/** An entry in the replica set config. */
export interface SetMember {
  id: number;
  /** With its port. */
  host: string;
  votes: boolean;
  /** Its address in Quorate's horizon. */
  external?: string | undefined;
}

/** The admin client for one member. */
export interface MongodbMember extends Connection<MemberFact>, UserAdmin {
  /** Initiates a single-member replica set at this host and port. */
  initiate(host: string): Promise<void>;
  /**
   * Changes the membership unless `change` returns `undefined`, and returns whether it did. Waits until a majority has
   * the new config. `isForced` needs no majority, and gives up writes that only unreachable members have.
   */
  reconfigure(
    change: (members: SetMember[]) => SetMember[] | undefined,
    isForced?: boolean,
  ): Promise<boolean>;
  /** Waits until a majority has all earlier writes. Returns the operation time. */
  confirm(): Promise<unknown>;
  /** Steps down in favour of a caught-up secondary. */
  handOver(): Promise<void>;
  /** Keeps this secondary from standing for election. 0 ends that. */
  freeze(seconds: number): Promise<void>;
  /** Calls an election. Members that are ahead of this one vote against it. */
  stepUp(): Promise<void>;
  setFeatures(version: string): Promise<void>;
  /** Makes clients drop their connections. Resolves with their number. */
  endClientSessions(): Promise<number>;
  /** Releases the lock of a physical backup, if its pod is gone. */
  releaseBackupLock(): Promise<void>;
  /** Changes `tlsMode` at runtime. */
  setTls(mode: string): Promise<void>;
  /** Without a size, the oplog gets the one that it had before. */
  resizeOplog(megabytes: number | undefined): Promise<void>;
  close(): void;
}

export const tlsOptions = (tls: TrustedName | undefined) =>
  tls ? { tls: true, ca: tls.authority, servername: tls.name } : {};

/** A write without content. Once a majority has it, that majority has all earlier writes. */
export const majorityNote = (wtimeout: number): Document => ({
  appendOplogNote: 1,
  data: { by: 'quorate' },
  writeConcern: { w: 'majority', wtimeout },
});

export type Connect = (ip: string, options: MemberOptions) => MongodbMember;

/** These shorten the failover from an unresponsive primary. If its process has exited, `electing` skips the wait. */
const settings = {
  /** Members add up to 15% jitter. A primary survives a pause of a second or two, such as a live migration. */
  electionTimeoutMillis: 3500,
  /**
   * The new primary already has all majority writes. Catching up on the rest would wait 10 s for the unresponsive
   * member.
   */
  catchUpTimeoutMillis: 500,
  /**
   * A secondary's read of the oplog times out after about 7 s. Unless its sync source counts as down by then, it tries that
   * one again, and majority writes wait twice as long.
   */
  heartbeatTimeoutSecs: 4,
};

/** The maximum replication lag. An idle primary writes every ten seconds. */
const maxLagMs = 20_000;

/** Transient error codes (src/mongo/base/error_codes.yml). */
export const busy = new Set([
  ...[24, 50, 64, 89, 91, 103, 109, 117, 189, 211, 262, 308, 10107, 11600, 11602, 13435, 13436, 17405],
]);
/** MongoDB returns this generic code if a member lost the election or is not electable. */
const failed = 125;
const notInitialized = 94;
const noConfig = 93;
const unknownFeatures = 258;

const authenticationFailed = 18;

function codeOf(number: number | undefined) {
  if (number === undefined) return 'MONGODB_UNREACHABLE';
  if (number === authenticationFailed) return 'MONGODB_LOGIN_REFUSED';
  return busy.has(number) ? 'MONGODB_BUSY' : 'MONGODB_REFUSED';
}

/** The state of a member in maintenance mode. */
const recovering = 3;

const states: Record<number, MemberState> = { 1: 'primary', 2: 'secondary', 10: 'apart' };

interface Hello {
  setName?: string;
  primary?: string;
}

interface Config {
  version: number;
  term?: number;
  members: {
    _id: number;
    host: string;
    votes: number;
    priority?: number;
    horizons?: Record<string, string>;
  }[];
}

type ConfigMember = Config['members'][number];

const horizon = 'quorate';

/** Other horizons are the user's. MongoDB refuses an empty set of them. */
function withExternal({ horizons = {}, ...member }: ConfigMember, address: string | undefined): ConfigMember {
  const { [horizon]: _before, ...others } = horizons;
  const all = { ...others, ...(address !== undefined && { [horizon]: address }) };
  return Object.keys(all).length > 0 ? { ...member, horizons: all } : member;
}

interface Status {
  myState: number;
  term: number;
  tooStale?: boolean;
  initialSyncStatus?: { approxTotalBytesCopied?: number; approxTotalDataSize?: number };
  optimes?: { lastAppliedWallTime?: Date; lastDurableWallTime?: Date };
  members: { name: string; self?: boolean; state: number; optimeDate: Date }[];
}

function initialSyncOf({ initialSyncStatus = {} }: Status): { syncedPercent?: number } {
  const { approxTotalBytesCopied: copied, approxTotalDataSize: all } = initialSyncStatus;
  return copied && all ? { syncedPercent: Math.min(99, Math.floor((100 * copied) / all)) } : {};
}

const clientsOf = (users: KnownUser[]) => ({
  password: users.find(({ user }) => user === app)?.customData?.password ?? null,
  access: accessOf(users),
  ...(isUnconfined(users) && { isUnconfined: true as const }),
});

export const connectMongodb: Connect = (ip, { timeoutMs, signal, password = '', tls }) => {
  const { MongoClient, MongoServerError } = driver();
  const clientAs = (authSource: string, auth: { username: string; password: string }) =>
    new MongoClient(`mongodb://${addressOf(ip, clientPort)}`, {
      directConnection: true,
      appName: 'quorate',
      maxPoolSize: 1,
      serverSelectionTimeoutMS: timeoutMs,
      connectTimeoutMS: timeoutMs,
      socketTimeoutMS: timeoutMs,
      auth,
      authSource,
      authMechanism: 'SCRAM-SHA-256',
      ...tlsOptions(tls),
    });
  const client = clientAs('local', { username: '__system', password });
  const close = () => void client.close().catch(() => undefined);
  signal.addEventListener('abort', close);

  async function ask<Reply = Document>(command: Document, database = 'admin'): Promise<Reply> {
    signal.throwIfAborted();
    try {
      return (await client.db(database).command(command)) as Reply;
    } catch (error) {
      signal.throwIfAborted();
      const code = error instanceof MongoServerError ? Number(error.code) : undefined;
      throw mongoError(codeOf(code), `${ip}: ${messageOf(error)}`, { code });
    }
  }

  /** Returns `instead` if the command fails with this code. */
  const unless = async <Reply, Instead = undefined>(
    code: number,
    reply: Promise<Reply>,
    instead?: Instead,
  ): Promise<Reply | Instead> => {
    try {
      return await reply;
    } catch (error) {
      if (error instanceof QuorateError && error.fields['code'] === code) return instead as Instead;
      throw error;
    }
  };

  /** Any member that was ever in a replica set has an oplog. */
  async function hasOplog(): Promise<boolean> {
    const { cursor } = await ask<{ cursor: { firstBatch: object[] } }>(
      { listCollections: 1, filter: { name: 'oplog.rs' }, nameOnly: true },
      'local',
    );
    return cursor.firstBatch.length > 0;
  }

  /** From the last `look` at a primary or secondary. */
  let optimes: Status['optimes'];
  let holds: BackupHold[] = [];

  const member: MongodbMember = {
    // Even an idle primary writes to the oplog every ten seconds.
    async disk(_, hasTimedOut) {
      // Its probes are TCP, so nothing else notices a frozen process.
      const silence = await readingOfSilence(addressOf(ip, clientPort), hasTimedOut);
      if (silence || !optimes) return silence;
      const { lastAppliedWallTime: applied = 0, lastDurableWallTime: durable = 0 } = optimes;
      // Without a journal, nothing is ever durable.
      return readingOfProgress(ip, {
        position: String(+durable),
        isPending: +durable > 0 && applied > durable,
      });
    },
    settings: settingsCheck(ask),
    drift: driftCheck(ip, ask, (username, given, authSource = app) => {
      const other = clientAs(authSource, { username, password: given });
      return other
        .connect()
        .then(
          () => true,
          (error: { code?: number }) => (error.code === authenticationFailed ? false : Promise.reject(error)),
        )
        .finally(() => other.close());
    }),
    backupHolds: { seen: () => holds, end: (holder) => unlock(ask, holder) },
    async volume() {
      // Every member has this database, and it has few collections.
      const { fsTotalSize: total, fsUsedSize: used } = await ask({ dbStats: 1 }, 'local');
      return ofFileSystem(Number(total), Number(total) - Number(used));
    },
    async look() {
      const hello = await ask<Hello>({ hello: 1 });
      const asked = unless(noConfig, ask<Status>({ replSetGetStatus: 1 }), 'apart' as const);
      const found = await unless(notInitialized, asked, 'new' as const);
      const status = typeof found === 'string' ? undefined : found;
      const self = status?.members.find((each) => each.self);
      if (!status || !self || !hello.setName) {
        const state = found !== 'new' ? 'apart' : (await hasOplog()) ? 'starting' : 'new';
        return { state, isCurrent: false, primary: null, set: null, features: '' };
      }
      const isLocked = status.myState <= 2 && (await isFsyncLocked(ask));
      // The lock also holds up the journal.
      if (status.myState <= 2) optimes = isLocked ? {} : status.optimes;
      const parameter = { getParameter: 1, featureCompatibilityVersion: 1 };
      const features = await unless(
        unknownFeatures,
        ask<{ featureCompatibilityVersion: { version: string; targetVersion?: string } }>(parameter),
      );
      const { version = '', targetVersion } = features?.featureCompatibilityVersion ?? {};
      const state = status.tooStale ? 'stale' : (states[status.myState] ?? 'syncing');
      const leader = status.members.find((each) => each.state === 1);
      const behindMs = leader ? leader.optimeDate.getTime() - self.optimeDate.getTime() : 0;
      const behind = state === 'secondary' && behindMs >= maxLagMs && behindBy(behindMs / 1000, 'seconds');
      const backupLock = status.myState === recovering && (await backupLockOf(ask));
      holds = backupLock === 'held' ? await backupHoldsOf(ask, status) : [];
      const { config } = await ask<{ config: Config }>({ replSetGetConfig: 1 });
      const namesOf = (isVoter: boolean) =>
        config.members
          .filter(({ votes }) => votes > 0 === isVoter)
          .map(({ host }) => nameOf(host))
          .sort();
      const passive = config.members
        .filter(({ votes, priority }) => votes > 0 && priority === 0)
        .map(({ host }) => nameOf(host));
      const external = config.members.flatMap(({ host, horizons }) =>
        horizons?.[horizon] ? [[nameOf(host), horizons[horizon]]] : [],
      );
      const set: SetFact = {
        term: config.term ?? -1,
        version: config.version,
        voters: namesOf(true),
        others: namesOf(false),
        ...(passive.length > 0 && { passive: passive.sort() }),
        ...(external.length > 0 && { external: Object.fromEntries(external.sort()) }),
      };
      return {
        state,
        set,
        features: targetVersion === undefined ? version : '',
        ...(targetVersion !== undefined && { nextFeatures: targetVersion }),
        isCurrent: state === 'primary' || (state === 'secondary' && behindMs < maxLagMs),
        ...(behind && { behind }),
        ...initialSyncOf(status),
        ...(isLocked && { isLocked }),
        ...(backupLock && { backupLock }),
        primary: hello.primary === undefined ? null : nameOf(hello.primary),
        ...(state === 'primary' && clientsOf(await userSummaries(ask))),
      };
    },

    async initiate(host) {
      const members = [{ _id: Number(/-(\d+)\./.exec(host)?.[1]), host }];
      await ask({ replSetInitiate: { _id: setName, members, settings } });
    },

    async reconfigure(change, isForced = false) {
      const { config, commitmentStatus = false } = await ask<{ config: Config; commitmentStatus?: boolean }>({
        replSetGetConfig: 1,
        ...(!isForced && { commitmentStatus: true }),
      });
      const before = config.members.map(({ _id: id, host, votes, horizons }) => ({
        id,
        host,
        votes: votes > 0,
        external: horizons?.[horizon],
      }));
      const wanted = change(before);
      if (!wanted) return false;
      if (!commitmentStatus && !isForced)
        throw mongoError('MONGODB_BUSY', 'the previous reconfig is not majority-committed yet');
      const members = wanted.map(({ id, host, votes, external }) => {
        const present = config.members.find(({ _id }) => _id === id);
        // Preserve manual settings such as tags.
        if (present && present.votes > 0 === votes) return withExternal(present, external);
        return withExternal(
          { ...present, _id: id, host, votes: Number(votes), priority: Number(votes) },
          external,
        );
      });
      const changed = { ...config, version: config.version + 1, members };
      await ask({
        replSetReconfig: changed,
        maxTimeMS: timeoutMs / 2,
        ...(isForced && { force: true }),
      });
      return true;
    },

    async confirm() {
      return (await ask<{ operationTime: unknown }>(majorityNote(timeoutMs / 2))).operationTime;
    },

    async handOver() {
      await ask({ replSetStepDown: 60, secondaryCatchUpPeriodSecs: Math.floor(timeoutMs / 2000) });
    },

    async freeze(seconds) {
      await ask({ replSetFreeze: seconds });
    },

    async stepUp() {
      const isDone = await unless(failed, ask({ replSetStepUp: 1 }));
      if (!isDone) throw mongoError('MONGODB_BUSY', `${ip} was not elected`);
    },

    async setFeatures(version) {
      const { versionArray } = await ask<{ versionArray: number[] }>({ buildInfo: 1 });
      const confirm = (versionArray[0] ?? 0) >= 7 && { confirm: true };
      await ask({ setFeatureCompatibilityVersion: version, ...confirm });
    },

    ...accessKeeper(ask),

    async releaseBackupLock() {
      await unlock(ask);
    },

    async endClientSessions() {
      const monitors = (await operationsAt(ask)).filter(isOfClient).filter(isMonitor);
      await kill(ask, monitors);
      return monitors.length;
    },

    resizeOplog: (megabytes) => resizeOplog(ask, megabytes),
    async setTls(mode) {
      const { tlsMode } = await ask<{ tlsMode: string }>({ getParameter: 1, tlsMode: 1 });
      if (tlsMode !== mode) await ask({ setParameter: 1, tlsMode: mode });
    },

    close() {
      signal.removeEventListener('abort', close);
      close();
    },
  };
  return member;
};
