import type { Answer } from '../../reconciler/contract.ts';
import { unlessLate, withDeadline } from '../../reconciler/deadline.ts';
import { limits } from '../../reconciler/limits.ts';
import type { BackupHold, BackupHolds } from '../backup/hold.ts';
import type { DriftCheck } from '../drift/watch.ts';
import { answer } from '../facts/answer.ts';
import type { DiskReading } from '../facts/disk-reading.ts';
import type { VolumeReading } from '../facts/volume-use.ts';
import type { Credentials, MemberOptions } from '../observe/credentials.ts';
import type { SettingsCheck } from '../observe/settings.ts';
import { answerTimeoutMs } from './answer-timeout.ts';
import { readingOfError } from './disk-probe.ts';
import { queryWithLateAnswer } from './late-answer.ts';
import { forgetReading, measured } from './volume-use.ts';

/** A connection to one member. Its calls reject if the member does not answer. */
export interface Connection<Value> {
  /** The member's state. Leave out counters and clocks, or the cluster is never idle. */
  look(): Promise<Value>;
  /** The use of its volume, see client/volume-use.ts. It is asked after `look`, at most every few seconds. */
  volume?(): Promise<VolumeReading | undefined>;
  /** Whether its disk takes writes, see disk-probe.ts. It is asked after each `look`, also one that has failed. */
  disk?(hasAnswered: boolean, hasTimedOut?: boolean): Promise<DiskReading | undefined>;
  /** See drift.ts. */
  drift?: DriftCheck;
  /** For `quorate plan`, see observe/settings.ts. */
  settings?: SettingsCheck;
  /** If a backup holds anything in the member. See backup/give-way.ts. */
  backupHolds?: BackupHolds;
  close?(): void;
}

/** Opens a connection. The signal aborts on timeout, and when the reconcile is cancelled. */
export type Connect<Client> = (ip: string, signal: AbortSignal, credentials?: Credentials) => Client;

/** How an engine talks to its members. Simulators and tests replace `connect`, and keep the rest. */
export interface MemberClient<Open, MemberStatus> {
  connect: Open;
  /** Wraps `connect` so that it uses the credentials of each address. */
  authenticated(connect: Open, credentials: ReadonlyMap<string, Credentials>): Open;
  /** Reads one member's state. A failure is a result, not a rejection. */
  ask(connect: Open, address: string, signal: AbortSignal): Promise<MemberStatus>;
  /** A connection for `drift`, `settings` and `backupHolds`. */
  open?(connect: Open, ip: string, signal: AbortSignal): Connection<unknown>;
}

/** For several logins. */
const driftTimeoutMs = 5000;

/**
 * Opens a connection, reads the member's state, and closes it. With `address`, it adds the volume use and the disk's state. Each
 * call of the connection is abandoned after `limitMs`, because a driver may ignore its own timeout.
 */
export async function queryOnce<Value>(
  open: () => Connection<Value>,
  address?: string,
  limitMs = limits.memberCallMs,
): Promise<Answer<Value> & { volume?: VolumeReading; disk?: DiskReading; backupHolds?: BackupHold[] }> {
  let member: Connection<Value> | undefined;
  const lateMs = performance.now() + 0.9 * answerTimeoutMs();
  try {
    const report = await answer(() => {
      member = open();
      return withDeadline("the engine's look()", limitMs, member.look());
    });
    if (address === undefined) return report;
    if (!report.ok) forgetReading(address);
    // First, because the next query may wait for the disk.
    const probe = member?.disk?.(report.ok, !report.ok && performance.now() > lateMs).catch(readingOfError);
    const disk = await unlessLate(limitMs, probe);
    const measuring = report.ok && member?.volume ? measured(address, member.volume.bind(member)) : undefined;
    const volume = await unlessLate(limitMs, measuring);
    const backupHolds = member?.backupHolds?.seen() ?? [];
    return {
      ...report,
      ...(volume && { volume }),
      ...(disk && { disk }),
      ...(backupHolds.length > 0 && { backupHolds }),
    };
  } finally {
    member?.close?.();
  }
}

type ValueOf<Client extends Connection<unknown>> = Awaited<ReturnType<Client['look']>>;

/** For a driver that is cancelled through an AbortSignal. */
export const memberClient = <Client extends Connection<unknown>>(
  connect: Connect<Client>,
): MemberClient<Connect<Client>, Answer<ValueOf<Client>>> => ({
  connect,
  authenticated: (open, credentials) => (ip, signal) => open(ip, signal, credentials.get(ip)),
  open: (open, ip, signal) => open(ip, AbortSignal.any([signal, AbortSignal.timeout(driftTimeoutMs)])),
  ask: (open, ip, signal) =>
    queryWithLateAnswer(ip, (timeoutMs) =>
      queryOnce(
        () =>
          open(ip, AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)])) as Connection<ValueOf<Client>>,
        ip,
        2 * timeoutMs,
      ),
    ),
});

type ConnectWith<Options, Client> = (ip: string, options: Options) => Client;

/** For a driver with timeouts of its own. `login` picks the credentials that it uses. */
export const timedClient = <Client extends Connection<unknown>>(
  connect: ConnectWith<MemberOptions, Client>,
  login = ({ passwords, tls }: Credentials): Partial<MemberOptions> => ({
    password: passwords?.members,
    otherPassword: passwords?.otherMembers,
    tls,
  }),
): MemberClient<ConnectWith<MemberOptions, Client>, Answer<ValueOf<Client>>> => ({
  connect,
  authenticated: (open, credentials) => (ip, options) =>
    open(ip, { ...options, ...login(credentials.get(ip) ?? {}) }),
  open: (open, ip, signal) => open(ip, { timeoutMs: answerTimeoutMs(), signal }),
  ask: (open, ip, signal) =>
    queryWithLateAnswer(ip, (timeoutMs) =>
      queryOnce(
        () => open(ip, { timeoutMs, signal }) as Connection<ValueOf<Client>>,
        ip,
        Math.max(limits.memberCallMs, 2 * timeoutMs),
      ),
    ),
});
