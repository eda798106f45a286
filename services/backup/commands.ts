import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import type { z } from 'zod';
import { backupDriverOf } from '../../libs/engines/backups.ts';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import {
  type BackupJob,
  backupJob,
  type FetchJob,
  type FillProgress,
  fetchJob,
  fillJob,
  findJob,
  folders,
  type LogJob,
  type LogProgress,
  loadJob,
  logJob,
  type Progress,
  primaryFolder,
  type verified,
  verifyJob,
} from '../../libs/members/backup/job.ts';
import { reportFile, reportFolder, snapshotReport } from '../../libs/members/backup/snapshots/protocol.ts';
import {
  companionFolder,
  order,
  orderFolder,
  type SourceReport,
  sourceJob,
} from '../../libs/members/source/job.ts';
import { readAs } from '../../libs/members/state/annotation.ts';
import type { LogPosition } from '../../libs/reconciler/backup.ts';
import type { SourceServer } from '../../libs/reconciler/source.ts';
import { archiveLog, reportedProgress } from './archive-log.ts';
import { chooseDrillTime, compareWithSource, readRestored } from './comparisons.ts';
import { accessFor, jobAs, placeOf, sourceAccess, storeOf } from './environment.ts';
import { fetchBackup } from './fetch.ts';
import { fill } from './fill.ts';
import { findForRecovery } from './find.ts';
import { followArchive } from './follow-archive.ts';
import { leaveFormerPrimaries } from './former-primary.ts';
import { awaitIsolation } from './isolate.ts';
import { readManifest } from './manifests.ts';
import { awaitMemberNames } from './member-names.ts';
import { markNeeded } from './needed.ts';
import { restorePart, searchArchive } from './partial-commands.ts';
import { serveProgress } from './progress.ts';
import { partsOf, type Reading, verifyBackup } from './read.ts';
import { fetchLog, findLog, verifyLog } from './read-log.ts';
import { restoreNeeds } from './room.ts';
import { entriesIn } from './secrets.ts';
import { assertSnapshots } from './snapshots.ts';
import { runSource } from './source.ts';
import { watchReplicas } from './source-replicas.ts';
import { forDatabase, ioBytes, unlessStalled } from './stall.ts';
import { databasesOf, take } from './take.ts';
import { destination, trackWaiting } from './waiting.ts';

/** Its result becomes the pod's termination message. */
type Command = (signal: AbortSignal) => Promise<object | undefined>;

export const commands: Record<string, Command> = {
  /** Creates a backup. */
  take: takeFrom,
  /** Reads a whole backup. */
  verify: (signal) => unlessStalled(verify(true, signal)),
  /** Reads a backup's manifest, and checks that the archive covers a target time. */
  reach: (signal) => unlessStalled(verify(false, signal)),
  /** Downloads a member's share of a backup. */
  fetch: (signal) => unlessStalled(fetchShare(signal)),
  /** Holds the member of an inert copy until it has lost its egress. */
  isolate: awaitIsolation,
  /** Turns the download into the member's data directory. */
  settle: () => unlessStalled(settle()),
  /** Reads a restored cluster. */
  read: (signal) => unlessStalled(readRestored(signal), ioBytes, forDatabase),
  /** Restores some databases into a running cluster. */
  load: loadDatabases,
  /** Restores a whole backup into a new, running cluster. */
  fill: fillCluster,
  /** Archives the WAL, binlog or oplog. */
  log: logOf,
  /** Replicates from `spec.source`. */
  source: sourceOf,
  /** Compares a one-time copy with its source. */
  compare: compareWithSource,
  /** Looks for the newest backup. */
  find,
  /** Runs one task of a partial restore. */
  partial: (signal) => unlessStalled(restorePart(signal), ioBytes, forDatabase),
  /** Lists the drops in the archive. */
  drops: (signal) => unlessStalled(searchArchive(signal)),
};

/** How long each waits for the store. A backup holds a lease and a snapshot, and its next attempt reuses its chunks. */
const [backingUp, restoring] = [{ outageMs: 90_000 }, { outageMs: 10 * 60_000 }];

const whole: z.infer<typeof verified> = { isWhole: true };

async function verify(readsAll: boolean, signal: AbortSignal): Promise<typeof whole> {
  const job = jobAs(verifyJob);
  const file = job.fileOf && (await backupDriverOf(job.fileOf)).file;
  const place = await placeOf(job, restoring);
  await markNeeded(job, place.store, new Date(), signal);
  const reading = { ...place, job, ...(file && { file }), signal };
  await assertSnapshots(job, place.store, signal);
  await assertRestorable(reading);
  const chosen = await chooseDrillTime(reading);
  const at = job.at ?? chosen;
  const log = at ? await (readsAll ? verifyLog : findLog)(reading, at) : undefined;
  if (readsAll) await verifyBackup(reading);
  if (job.fileOf) return whole;
  const manifest = await readManifest(place.store, job.folder, signal);
  return { ...whole, at: chosen, needs: await restoreNeeds(job, manifest, log?.sizeBytes) };
}

async function assertRestorable(reading: Reading): Promise<void> {
  const { job, store, signal } = reading;
  const { restorer, folder, fileOf } = job;
  if (!restorer || fileOf) return;
  const { version } = await readManifest(store, folder, signal);
  const driver = await backupDriverOf(restorer.engine);
  if (driver.canRestore?.(version, restorer.version) === false)
    throw new QuorateError(
      'BACKUP_VERSION_UNFIT',
      `it is of version ${version}, and the cluster has ${restorer.version}`,
    );
  await driver.preflight?.(
    (await partsOf(reading)).map(({ name, read }) => ({ name, read: (use) => use(Readable.from(read())) })),
  );
}

async function fetchShare(signal: AbortSignal): Promise<undefined> {
  const job = jobAs<FetchJob>(fetchJob);
  const { hasBegun, beginAgain, file, log, isEachAlone } = await backupDriverOf(job.engine);
  if (hasBegun?.(job.dataFolder)) return;
  shareWithGroup();
  const place = await placeOf(job, restoring);
  await markNeeded(job, place.store, new Date(), signal);
  await assertSnapshots(job, place.store, signal);
  // The files of a snapshot cannot be downloaded again.
  if (!job.snapshots) await beginAgain?.(job.dataFolder);
  await fetchBackup({ ...place, job, file, isEachAlone, signal });
  if (job.at) await fetchLog({ ...place, job, log, signal }, job.at);
}

async function settle(): Promise<undefined> {
  const { engine, dataFolder } = jobAs<FetchJob>(fetchJob);
  shareWithGroup();
  await (await backupDriverOf(engine)).settle?.(dataFolder);
}

/** A member with another uid accesses the files through `fsGroup`. */
const shareWithGroup = (): number => process.umask(0o002);

async function find(signal: AbortSignal): Promise<object> {
  const job = jobAs(findJob);
  const isSpread = job.engine !== undefined && !(await backupDriverOf(job.engine)).isUnpacked;
  return findForRecovery({ ...job, ...(isSpread && { isSpread }) }, await storeOf(job), signal);
}

async function loadDatabases(signal: AbortSignal): Promise<typeof whole> {
  const job = jobAs(loadJob);
  const [copying, place] = await Promise.all([backupDriverOf(job.into.engine), placeOf(job, restoring)]);
  const { load } = databasesOf(copying, job.into.engine);
  await verifyBackup({ ...place, job, file: copying.file, signal });
  if (Date.now() > job.notAfterMs)
    throw new QuorateError('RESTORE_TOO_LATE', `it was due by ${new Date(job.notAfterMs).toISOString()}`);
  await load(job.into.host, await place.store.read(job.folder, signal), accessFor({}, signal));
  return whole;
}

async function fillCluster(signal: AbortSignal): Promise<typeof whole> {
  const job = jobAs(fillJob);
  const place = await placeOf(job, restoring);
  await markNeeded(job, place.store, new Date(), signal);
  const reported: Partial<FillProgress> = {};
  serveProgress((_request, reply) => reply.end(JSON.stringify(reported)));
  const progress = (report: FillProgress) => Object.assign(reported, report);
  const filling = fill(
    { ...place, job, signal, progress },
    await backupDriverOf(job.engine),
    accessFor(job, signal),
  );
  // Members may take any time to apply what was sent.
  await unlessStalled(filling, () => (reported.stage === 'finishing' ? undefined : ioBytes()), forDatabase);
  return whole;
}

async function takeFrom(ended: AbortSignal): Promise<object> {
  const job = jobAs<BackupJob>(backupJob);
  const limit = job.timeoutSeconds && AbortSignal.timeout(job.timeoutSeconds * 1000);
  const signal = limit ? AbortSignal.any([ended, limit]) : ended;
  const progress: Progress = { doneBytes: 0 };
  const waiting = trackWaiting();
  serveProgress((_request, reply) =>
    reply.end(JSON.stringify({ ...progress, waitsFor: waiting.waitsFor() })),
  );
  waiting.next("DNS to have the members' addresses");
  await awaitMemberNames(job.addresses, signal);
  waiting.next(destination);
  return take({
    // A new backup is never under an older name.
    ...(await placeOf({ ...job, folder: undefined }, backingUp)),
    job,
    copying: await backupDriverOf(job.engine),
    now: () => new Date(),
    snapshotLink: {
      tell: (snapshot) => Object.assign(progress, { snapshot }),
      read: () => readAs(snapshotReport, entriesIn(reportFolder)[reportFile] ?? ''),
    },
    ...(job.foreign ? sourceAccess(job.foreign, signal) : accessFor(job, signal)),
    waiting,
    progress(doneBytes, expectedBytes) {
      Object.assign(progress, { doneBytes, expectedBytes });
      waiting.next();
    },
  });
}

async function logOf(signal: AbortSignal): Promise<undefined> {
  const job = jobAs<LogJob>(logJob);
  const { log } = await backupDriverOf(job.engine);
  if (!log) throw new QuorateError('CONFIG_INVALID', `${job.engine} does not support continuous archiving`);
  const progress: LogProgress = {};
  // Also serves the readiness probe, which fails if archiving is behind.
  serveProgress((_request, reply) => {
    const report = reportedProgress(progress, Date.now());
    reply.statusCode =
      report.trouble === undefined && report.untilMs === undefined && report.sinceMs ? 200 : 503;
    reply.end(JSON.stringify(report));
  });
  leaveFormerPrimaries({ primary: () => entriesIn(primaryFolder)['host'], service: job.host, signal });
  return archiveLog({
    ...(await placeOf(job, { followsRotation: true })),
    job,
    log,
    access: () => accessFor(job, signal),
    signal,
    progress,
  });
}

async function sourceOf(signal: AbortSignal): Promise<undefined> {
  const job = jobAs(sourceJob);
  const { engine, kind, source, id, version, roomBytes, settings, adoption } = job;
  const driver = await (await backupDriverOf(engine)).source?.();
  if (!driver) throw new QuorateError('CONFIG_INVALID', `${engine} cannot follow a source`);
  const { host, port = 0, tls, tlsMode: mode, archive, standby: isStandby = false } = source;
  const place =
    archive &&
    (await placeOf({ ...archive, isEncrypted: archive.encryption !== undefined }, { followsRotation: true }));
  let reported: SourceReport | null = null;
  const link = {
    ...{ id, version, roomBytes, settings, isStandby, adoption, signal },
    // The Secret may be corrected while the pod runs.
    get server() {
      const entries = entriesIn(folders.source);
      const { username = entries['username'], secretKey = 'password' } = source;
      const { [secretKey]: password, 'ca.crt': authority } = entries;
      return host === undefined
        ? undefined
        : { host, port, username, password, tls: tls ? { authority, mode } : undefined };
    },
    get companion(): SourceServer | undefined {
      const { companion } = job;
      if (!companion || !this.server) return undefined;
      const password = entriesIn(companionFolder)[companion.secretKey ?? 'password'];
      return { ...this.server, port: companion.port, username: undefined, password };
    },
    archive:
      place &&
      ((from: LogPosition) => followArchive({ ...place, kind, cluster: archive.cluster, signal }, from)),
    order: () => order.parse(JSON.parse(readFileSync(`${orderFolder}/order`, 'utf8'))),
    access: () => accessFor(job, signal),
  };
  const replicas = adoption && driver.adoption && watchReplicas(driver.adoption, link);
  serveProgress((_request, reply) => reply.end(JSON.stringify(reported && { ...reported, ...replicas })));
  leaveFormerPrimaries({ primary: () => link.order().primary, signal });
  return runSource({
    driver,
    link,
    report: (report) => {
      reported = report;
    },
  });
}
