import { z } from 'zod';
import { type BackupPlace, backupPlace } from '../../../members/backup/spec.ts';

/** Where EtcdBackup and EtcdRestore keep snapshots: the fields of the archived coreos etcd-operator. Pure. */

const path = z
  .string()
  .regex(/^[^/]+\/.+$/, 'write the bucket or container, then "/" and the name of the snapshot')
  .describe('Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".');
const endpoint = (description: string) => z.string().optional().describe(description);
const secret = (description: string) => z.string().optional().describe(`Name of a Secret: ${description}`);

/** The fields of a spec that say it: one of them counts, as the type says. */
export const stores = z.object({
  s3: z
    .object({
      path,
      awsSecret: secret(
        'credentials and config, in the format of the AWS CLI files. If unset, ambient credentials are used.',
      ),
      endpoint: endpoint('Endpoint URL of S3-compatible object storage.'),
      forcePathStyle: z
        .boolean()
        .optional()
        .describe('Use path-style addressing: the bucket is in the URL path, not in the host name.'),
    })
    .optional()
    .describe('Amazon S3 or S3-compatible object storage.'),
  abs: z
    .object({
      path,
      absSecret: secret('storage-account, storage-key and, outside the public Azure cloud, cloud.'),
      endpoint: endpoint("The store's address, where it is not Azure's own."),
    })
    .optional()
    .describe('Azure Blob Storage.'),
  gcs: z
    .object({
      path,
      gcpSecret: secret('access-token or credentials.json. If unset, ambient credentials are used.'),
      endpoint: endpoint("The store's address, where it is not Google's own."),
    })
    .optional()
    .describe('Google Cloud Storage.'),
  oss: z
    .object({
      path,
      ossSecret: secret('accessKeyID and accessKeySecret.'),
      endpoint: endpoint('Endpoint URL of the region. Defaults to Hangzhou.'),
    })
    .optional()
    .describe('Alibaba Cloud Object Storage Service.'),
});

type Stores = z.infer<typeof stores>;

const types = ['S3', 'ABS', 'GCS', 'OSS'] as const;
export const storageType = z.enum(types).describe('Selects which of s3, abs, gcs and oss applies.');

type Type = (typeof types)[number];

/** Refuses a spec that does not say what its type asks for. */
export function checkPlace(type: Type, given: Stores, context: z.RefinementCtx): void {
  const field = type.toLowerCase() as keyof Stores;
  const { error } = backupPlace.shape.to.safeParse(placeOf(type, given).to);
  const problems = given[field]
    ? (error?.issues ?? []).map((issue) => `${String(issue.path.at(-1))}: ${issue.message}`)
    : [`it has to say where in ${type}`];
  for (const message of problems) context.addIssue({ code: 'custom', path: [field], message });
}

/** The same as Quorate's own kinds say it, and the name of the snapshot there. */
export function placeOf(type: Type, { s3, abs, gcs, oss }: Stores): { to: BackupPlace['to']; name: string } {
  const { path = '' } = { S3: s3, ABS: abs, GCS: gcs, OSS: oss }[type] ?? {};
  const bucket = path.slice(0, path.indexOf('/'));
  const name = path.slice(bucket.length + 1);
  const named = (secret: string | undefined) => (secret ? { secret } : {});
  const at = (url: string | undefined) =>
    url ? { endpoint: url.includes('://') ? url : `https://${url}` } : {};
  if (type === 'ABS')
    return { name, to: { azure: { container: bucket, ...named(abs?.absSecret), ...at(abs?.endpoint) } } };
  if (type === 'GCS')
    return { name, to: { gcs: { bucket, ...named(gcs?.gcpSecret), ...at(gcs?.endpoint) } } };
  if (type === 'OSS') {
    // It speaks as Amazon's does at other addresses than those that its own tools take.
    const endpoint = (oss?.endpoint || 'oss-cn-hangzhou.aliyuncs.com').replace(/(^|\/)oss-/, '$1s3.oss-');
    return { name, to: { s3: { bucket, ...named(oss?.ossSecret), ...at(endpoint) } } };
  }
  const { awsSecret, endpoint, forcePathStyle = false } = s3 ?? {};
  return { name, to: { s3: { bucket, forcePathStyle, ...named(awsSecret), ...at(endpoint) } } };
}
