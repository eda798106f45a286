import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { setFlagsFromString } from 'node:v8';
import type { z } from 'zod';
import { backupDriverOf } from '../../libs/engines/backups.ts';
import { messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import {
  type BackupJob,
  type BackupSource,
  backupJob,
  type dataRead,
  type Failed,
  type FetchJob,
  type FillProgress,
  fetchJob,
  fillJob,
  findJob,
  folders,
  jobVariable,
  type LogJob,
  type LogProgress,
  loadJob,
  logJob,
  type Progress,
  readJob,
  type verified,
  verifyJob,
} from '../../libs/members/backup/job.ts';
import {
  order,
  orderFolder,
  type SourceJob,
  type SourceReport,
  sourceJob,
} from '../../libs/members/source/job.ts';
import type { CertificateFiles } from '../../libs/members/tls/certificates.ts';
import type { BackupAccess, LogPosition } from '../../libs/reconciler/backup.ts';
import { runProcess } from '../../libs/service/process.ts';
import { version } from '../../libs/service/version.ts';
import { openStore } from '../../libs/store/open.ts';
import { followProxy } from '../../libs/store/proxy.ts';
import type { Store } from '../../libs/store/store.ts';
import { archiveLog, reportedProgress } from './archive-log.ts';
import { fetchBackup } from './fetch.ts';
import { fill } from './fill.ts';
import { findNewest } from './find.ts';
import { followArchive } from './follow-archive.ts';
import { readManifest } from './manifests.ts';
import { markNeeded } from './needed.ts';
import { verifyBackup } from './read.ts';
import { readData } from './read-data.ts';
import { fetchLog, findLog, verifyLog } from './read-log.ts';
import { checkDiskSpace } from './room.ts';
import { entriesIn } from './secrets.ts';
import { runSource } from './source.ts';
import { databasesOf, take } from './take.ts';

/**
 * The entrypoint of backup and restore pods:
 * - `take` creates a backup, and `verify` reads one.
 * - `fetch` and `settle` restore a member's data directory. `read` reads a restored cluster.
 * - `load` restores some databases into a running cluster, and `fill` a whole backup into a new one.
 * - `log` archives the WAL or binlog, and `reach` checks that the archive covers a target time.
 * - `source` replicates from `spec.source`, and `find` looks for the newest backup.
 *
 * The job is in the environment, Secrets are mounted, and the result is the termination message.
 */

// Large buffers start a collection every few chunks. The heap is small, so one in a single step is much cheaper.
setFlagsFromString('--no-incremental-marking');

const terminationLog = '/dev/termination-log';

const [, , command, address = ''] = process.argv;

async function run(signal: AbortSignal): Promise<void> {
  try {
    followProxy();
    const words = await work(signal);
    if (words) writeFileSync(terminationLog, JSON.stringify(words));
  } catch (error) {
    const known = error instanceof QuorateError ? error : undefined;
    const failed: Failed = {
      code: known?.code ?? 'UNEXPECTED',
      message: [messageOf(error), known?.help].filter(Boolean).join('. ').slice(0, 2000),
      retryable: known?.retryable ?? true,
    };
    // A reconcile parses the result of a job pod. That of an init container is for users.
    const isAsked = command !== 'fetch' && command !== 'settle';
    writeFileSync(terminationLog, isAsked ? JSON.stringify(failed) : failed.message);
    // An interrupted job must not look successful.
    if (signal.aborted) process.exit(1);
    throw error;
  }
}

async function work(signal: AbortSignal): Promise<object | undefined> {
  if (command === 'take') return takeFrom(jobAs<BackupJob>(backupJob), signal);
  if (command === 'log') return logOf(jobAs<LogJob>(logJob), signal);
  if (command === 'source') return sourceOf(jobAs(sourceJob), signal);
  if (command === 'find') return findNewest(jobAs(findJob), await storeOf(jobAs(findJob)), signal);
  if (command === 'verify' || command === 'reach') {
    const job = jobAs(verifyJob);
    const file = job.fileOf && (await backupDriverOf(job.fileOf)).file;
    const place = await placeOf(job);
    await markNeeded(job, place.store, new Date(), signal);
    const reading = { ...place, job, ...(file && { file }), signal };
    if (job.at) await (command === 'reach' ? findLog : verifyLog)(reading, job.at);
    else if (!job.fileOf) checkDiskSpace(job, await readManifest(place.store, job.folder, signal), []);
    if (command === 'verify') await verifyBackup(reading);
    return { isWhole: true } satisfies z.infer<typeof verified>;
  }
  if (command === 'load') {
    const job = jobAs(loadJob);
    const [copying, place] = await Promise.all([backupDriverOf(job.into.engine), placeOf(job)]);
    const { load } = databasesOf(copying, job.into.engine);
    await verifyBackup({ ...place, job, file: copying.file, signal });
    if (Date.now() > job.notAfterMs)
      throw new QuorateError('RESTORE_TOO_LATE', `it was due by ${new Date(job.notAfterMs).toISOString()}`);
    await load(job.into.host, await place.store.read(job.folder, signal), accessFor({}, signal));
    return { isWhole: true } satisfies z.infer<typeof verified>;
  }
  if (command === 'fill') {
    const job = jobAs(fillJob);
    const place = await placeOf(job);
    await markNeeded(job, place.store, new Date(), signal);
    const reported: Partial<FillProgress> = {};
    serveProgress((_request, reply) => reply.end(JSON.stringify(reported)));
    const progress = (report: FillProgress) => Object.assign(reported, report);
    await fill({ ...place, job, signal, progress }, await backupDriverOf(job.engine), accessFor(job, signal));
    return { isWhole: true } satisfies z.infer<typeof verified>;
  }
  if (command === 'read') {
    const job = jobAs(readJob);
    const counts = await readData(job, await backupDriverOf(job.engine), accessFor(job, signal));
    return { counts } satisfies z.infer<typeof dataRead>;
  }
  const job = jobAs<FetchJob>(fetchJob);
  const { settle, hasBegun, beginAgain, file, log, isEachAlone } = await backupDriverOf(job.engine);
  // A member with another uid accesses the files through `fsGroup`.
  process.umask(0o002);
  if (command === 'settle') await settle?.(job.dataFolder);
  else if (!hasBegun?.(job.dataFolder)) {
    const place = await placeOf(job);
    await markNeeded(job, place.store, new Date(), signal);
    await beginAgain?.(job.dataFolder);
    await fetchBackup({ ...place, job, file, isEachAlone, signal });
    if (job.at) await fetchLog({ ...place, job, log, signal }, job.at);
  }
  return undefined;
}

async function takeFrom(job: BackupJob, ended: AbortSignal) {
  const limit = job.timeoutSeconds && AbortSignal.timeout(job.timeoutSeconds * 1000);
  const signal = limit ? AbortSignal.any([ended, limit]) : ended;
  const progress: Progress = { doneBytes: 0 };
  serveProgress((_request, reply) => reply.end(JSON.stringify(progress)));
  return take({
    ...(await placeOf(job)),
    job,
    copying: await backupDriverOf(job.engine),
    now: () => new Date(),
    ...(job.foreign ? sourceAccess(job.foreign, signal) : accessFor(job, signal)),
    progress: (doneBytes, expectedBytes) => Object.assign(progress, { doneBytes, expectedBytes }),
  });
}

async function logOf(job: LogJob, signal: AbortSignal): Promise<undefined> {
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
  return archiveLog({
    ...(await placeOf(job)),
    job,
    log,
    access: () => accessFor(job, signal),
    signal,
    progress,
  });
}

async function sourceOf(job: SourceJob, signal: AbortSignal): Promise<undefined> {
  const { engine, kind, source, id, version, roomBytes, settings } = job;
  const driver = await (await backupDriverOf(engine)).source?.();
  if (!driver) throw new QuorateError('CONFIG_INVALID', `${engine} cannot follow a source`);
  const { host, port = 0, tls, archive, standby: isStandby = false } = source;
  const place = archive && (await placeOf({ ...archive, isEncrypted: archive.encryption !== undefined }));
  let reported: SourceReport | null = null;
  serveProgress((_request, reply) => reply.end(JSON.stringify(reported)));
  const link = {
    ...{ id, version, roomBytes, settings, isStandby, signal },
    // The Secret may be corrected while the pod runs.
    get server() {
      const { username, password, 'ca.crt': authority } = entriesIn(folders.source);
      return host === undefined
        ? undefined
        : { host, port, username, password, tls: tls ? { authority } : undefined };
    },
    archive:
      place &&
      ((from: LogPosition) => followArchive({ ...place, kind, cluster: archive.cluster, signal }, from)),
    order: () => order.parse(JSON.parse(readFileSync(`${orderFolder}/order`, 'utf8'))),
    access: () => accessFor(job, signal),
  };
  return runSource({
    driver,
    link,
    report: (report) => {
      reported = report;
    },
  });
}

/** Serves the progress over HTTP. */
function serveProgress(answer: RequestListener): void {
  const server = createServer(answer);
  const [host, port] = [
    address.slice(0, address.lastIndexOf(':')),
    address.slice(address.lastIndexOf(':') + 1),
  ];
  // In the sandbox the port may be taken. Progress is optional.
  server.on('error', () => undefined);
  // Without a host, Node listens on IPv6 too.
  server.listen(Number(port), host === '0.0.0.0' ? undefined : host);
}

function accessFor({ tls }: Pick<BackupJob, 'tls'>, signal: AbortSignal): BackupAccess {
  const passwords = entriesIn(folders.password);
  return {
    // Backups use the members' password, if there is one.
    password: passwords['members'] ?? passwords['password'],
    tls: tls && tlsIn(entriesIn(folders.tls), tls),
    signal,
  };
}

function sourceAccess({ port, tls }: NonNullable<BackupJob['foreign']>, signal: AbortSignal): BackupAccess {
  const entries = entriesIn(folders.source);
  const files = { authority: 'ca.crt', certificate: 'tls.crt', key: 'tls.key' };
  const foreign = { port, username: entries['username'] };
  return { password: entries['password'], tls: tls ? tlsIn(entries, files) : undefined, foreign, signal };
}

const tlsIn = (
  entries: Record<string, string>,
  files: Omit<CertificateFiles, 'secret'>,
): BackupAccess['tls'] => {
  const [authority = '', certificate = '', key = ''] = [files.authority, files.certificate, files.key].map(
    (name) => entries[name],
  );
  return { authority, certificate, key };
};

const placeOf = async (job: Pick<BackupSource, 'to' | 'isEncrypted'> & { folder?: string }) => ({
  store: await storeOf(job),
  // Loading age takes 0.15 s of CPU.
  cipher: job.isEncrypted ? (await import('./cipher.ts')).cipherOf(entriesIn(folders.encryption)) : undefined,
});

/** Until 0.2.0 Kubernetes made `$` of `$$` in a job, so older backups are under that name. */
async function storeOf({ to, folder }: Pick<BackupSource, 'to'> & { folder?: string }): Promise<Store> {
  const open = (place: BackupSource['to']) =>
    openStore(place, entriesIn(folders.credentials), folders.backups);
  const [store, text] = [await open(to), JSON.stringify(to)];
  if (command === 'take' || folder === undefined || !text.includes('$$')) return store;
  const isThere = (await store.list(`${folder}*`, new AbortController().signal)).length > 0;
  return isThere ? store : open(JSON.parse(text.replaceAll('$$', () => '$')));
}

function jobAs<Job>(schema: z.ZodType<Job>): Job {
  return schema.parse(JSON.parse(process.env[jobVariable] ?? 'null'));
}

if (command === '--version') console.log(version);
else await runProcess('backup', ({ signal }) => run(signal));
