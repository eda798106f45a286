import { createHash } from 'node:crypto';
import { Agent } from 'node:http';
import { Agent as SecureAgent } from 'node:https';
import type { Readable } from 'node:stream';
import {
  type CompletedPart,
  type LifecycleRule,
  S3,
  type S3ServiceException,
  type Transition,
} from '@aws-sdk/client-s3';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import { chunksOf } from './chunks.ts';
import type { StoreDestination } from './destination.ts';
import { proxyAwareAgent } from './proxy.ts';
import type { Attempt, Send } from './requests.ts';
import { entryOf } from './secret.ts';
import { type Backend, checkRange, prefixOf, rangeFrom } from './store.ts';

/**
 * Parts are small, because two are in memory. S3 allows 10,000, so they grow after 78 GiB, for up to 703 GiB.
 * Cloudflare R2 requires equal parts, so its limit is 78 GiB.
 */
const partBytes = (index: number): number => (index < 5000 ? 16 : 128) << 20;

/** A bucket with Object Lock refuses uploads without a checksum, and every store knows this one. */
const withMd5 = (Body: Buffer) => ({ Body, ContentMD5: createHash('md5').update(Body).digest('base64') });

const abortTimeoutMs = 10_000;

/** Some stores allow only 1,000 parts. Only its number distinguishes a refused part from those before it. */
const partError = (error: unknown, number: number): unknown =>
  number > 1 && (error as Error).name === 'InvalidArgument'
    ? new QuorateError(
        'STORE_OBJECT_TOO_LARGE',
        `part ${number} of the upload was refused: ${messageOf(error)}`,
      )
    : error;

export async function openS3(
  { bucket: Bucket, region, endpoint, forcePathStyle = false, secret }: NonNullable<StoreDestination['s3']>,
  entries: Record<string, string>,
  send: Send,
): Promise<Backend> {
  const client = new S3({
    region: region ?? (await knownRegion()),
    followRegionRedirects: true,
    forcePathStyle,
    ...(endpoint !== undefined && { endpoint }),
    // The SDK reads mounted AWS credentials files itself.
    ...(secret !== undefined && !entries['credentials'] && { credentials: credentialsIn(entries) }),
    // The signature covers each part's SHA-256 already, and not every store knows the others.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    requestHandler: {
      connectionTimeout: 10_000,
      // The SDK's own agents queue requests beyond 50, which would look like silence.
      httpAgent: proxyAwareAgent(Agent),
      httpsAgent: proxyAwareAgent(SecureAgent),
    },
    // It costs each upload a round trip.
    expectContinueHeader: false,
    // Retries for a few seconds. The default three attempts take 0.1 s.
    maxAttempts: 8,
  });
  const pacers = new WeakMap<Buffer, Attempt['paced']>();
  // The last step, because the SDK neither signs nor repeats a body that is a stream.
  client.middlewareStack.add(
    (next) => (args) => {
      const request = args.request as { body: Buffer; clone(): object };
      const body = pacers.get(request.body)?.(request.body);
      return next(body ? { ...args, request: Object.assign(request.clone(), { body }) } : args);
    },
    { step: 'deserialize', priority: 'low' },
  );
  const call = <Answer>(
    signal: AbortSignal,
    work: (options: { abortSignal: AbortSignal }) => Promise<Answer>,
    body?: Buffer,
  ) =>
    send(signal, ({ signal: abortSignal, paced }) => {
      if (body) pacers.set(body, paced);
      return work({ abortSignal });
    });
  return {
    async write(Key, source, signal) {
      let UploadId: string | undefined;
      let sending: Promise<unknown> = Promise.resolve();
      const Parts: CompletedPart[] = [];
      try {
        for await (const { chunk, isLast } of chunksOf(source, partBytes)) {
          const body = withMd5(chunk);
          if (isLast && !UploadId)
            return void (await call(
              signal,
              (options) => client.putObject({ Bucket, Key, ...body }, options),
              chunk,
            ));
          UploadId ??= (
            await call(signal, (options) => client.createMultipartUpload({ Bucket, Key }, options))
          ).UploadId;
          // One part is sent while the next is read.
          await sending;
          const part = { PartNumber: Parts.length + 1, ETag: '' };
          Parts.push(part);
          const input = { Bucket, Key, UploadId, ...body, PartNumber: part.PartNumber };
          sending = call(signal, (options) => client.uploadPart(input, options), chunk).then(
            ({ ETag }) => Object.assign(part, { ETag }),
            (error: unknown) => Promise.reject(partError(error, part.PartNumber)),
          );
          sending.catch(() => undefined);
        }
        await sending;
        const whole = { Bucket, Key, UploadId, MultipartUpload: { Parts } };
        // Some stores copy all parts before they answer.
        await send(
          signal,
          ({ signal: abortSignal }) => client.completeMultipartUpload(whole, { abortSignal }),
          Parts.length * 1000,
        );
      } catch (error) {
        // A part that arrives after the abort would stay, and be billed.
        await sending.catch(() => undefined);
        const briefly = { abortSignal: AbortSignal.timeout(abortTimeoutMs) };
        if (UploadId)
          await client.abortMultipartUpload({ Bucket, Key, UploadId }, briefly).catch(() => undefined);
        throw error;
      }
    },
    async read(Key, signal, offset = 0) {
      const { Body, ContentRange } = await call(signal, (options) =>
        client.getObject({ Bucket, Key, Range: rangeFrom(offset) }, options),
      );
      checkRange(offset, ContentRange);
      return Body as Readable;
    },
    async *scan(folder, signal, { isShallow, pageSize: MaxKeys } = {}) {
      const input = { Bucket, Prefix: prefixOf(folder), Delimiter: isShallow && '/', MaxKeys };
      let ContinuationToken: string | undefined;
      do {
        const page = await call(signal, (options) =>
          client.listObjectsV2({ ...input, ContinuationToken }, options),
        );
        const { Contents = [], CommonPrefixes = [] } = page;
        yield [...Contents.map(({ Key = '' }) => Key), ...CommonPrefixes.map(({ Prefix = '' }) => Prefix)];
        ContinuationToken = page.NextContinuationToken;
      } while (ContinuationToken);
    },
    async delete(Key, signal) {
      await call(signal, (options) => client.deleteObject({ Bucket, Key }, options));
    },
    async mayExpire(Key, signal) {
      const { Expiration, ObjectLockRetainUntilDate } = await call(signal, (options) =>
        client.headObject({ Bucket, Key }, options),
      );
      if (Expiration ?? ObjectLockRetainUntilDate) return true;
      // Some stores expire objects without that header, and a rule by size spares a small object.
      const rules = await call(signal, (options) =>
        client.getBucketLifecycleConfiguration({ Bucket }, options).then(({ Rules = [] }) => Rules, noRules),
      );
      return rules.some((rule) => expires(rule, Key));
    },
    async abortUploads(folder, isAbandoned, abortSignal) {
      // One page has a thousand. The next backup finds the rest.
      const Prefix = prefixOf(folder);
      const { Uploads = [] } = await client.listMultipartUploads({ Bucket, Prefix }, { abortSignal });
      for (const { Key = '', UploadId } of Uploads)
        if (isAbandoned(Key)) await client.abortMultipartUpload({ Bucket, Key, UploadId }, { abortSignal });
    },
  };
}

/** The bucket has no rules, the credentials may not read them, or the store has no such request. */
function noRules(error: S3ServiceException): LifecycleRule[] {
  if ([400, 403, 404, 405, 501].includes(error.$metadata?.httpStatusCode ?? 0)) return [];
  throw error;
}

/** Their objects must be restored before they can be read. INTELLIGENT_TIERING archives none that each backup reads. */
const isOffline = ({ StorageClass }: Transition): boolean =>
  StorageClass === 'GLACIER' || StorageClass === 'DEEP_ARCHIVE';

/** Quorate sets no tags. */
function expires(
  { Status, Expiration, Transitions = [], Prefix, Filter = {} }: LifecycleRule,
  key: string,
): boolean {
  if (Status !== 'Enabled' || !(Expiration?.Days || Expiration?.Date || Transitions.some(isOffline)))
    return false;
  if (Filter.Tag?.Key || Filter.And?.Tags?.length) return false;
  return key.startsWith(Filter.And?.Prefix || Filter.Prefix || Prefix || '');
}

/** The ambient region. S3 redirects from there to the bucket's. */
const knownRegion = () => new S3().config.region().catch(() => 'us-east-1');

/** Also accepts the key names of the CoreOS and Oracle operators. */
function credentialsIn(entries: Record<string, string>) {
  const sessionToken = entries['AWS_SESSION_TOKEN']?.trim();
  return {
    accessKeyId: entryOf(entries, 'AWS_ACCESS_KEY_ID', 'accessKeyID', 'accessKey'),
    secretAccessKey: entryOf(entries, 'AWS_SECRET_ACCESS_KEY', 'accessKeySecret', 'secretKey'),
    ...(sessionToken && { sessionToken }),
  };
}
