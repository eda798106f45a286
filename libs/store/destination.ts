import { z } from 'zod';

/** The schema of a backup destination. Pure. */

const prefix = z.string().optional().describe('Path prefix under which everything is stored.');
const secret = (entries: string) =>
  z.string().min(1).optional().describe(`Name of a Secret in the same namespace, with ${entries}.`);

/** By the fields of `secretKeys`: the key that is read by default. */
const standardKeys = {
  s3: { accessKeyId: 'AWS_ACCESS_KEY_ID', secretAccessKey: 'AWS_SECRET_ACCESS_KEY' },
  azure: { account: 'AZURE_STORAGE_ACCOUNT', key: 'AZURE_STORAGE_KEY' },
  gcs: { credentials: 'credentials.json' },
};

export type BucketKind = keyof typeof standardKeys;

const keyName = z.string().regex(/^[\w.-]{1,253}$/, 'must be a key of a Secret');

function secretKeys(kind: BucketKind): z.ZodOptional<z.ZodType<Record<string, string | undefined>>> {
  const fields = Object.entries(standardKeys[kind]).map(
    ([field, standard]) =>
      [field, keyName.optional().describe(`The key to read instead of ${standard}.`)] as const,
  );
  return z
    .object(Object.fromEntries(fields))
    .optional()
    .describe('The keys of that Secret, if they have other names.');
}

const s3 = z.object({
  bucket: z.string().min(3).describe('Bucket name.'),
  prefix,
  region: z.string().optional().describe('Bucket region. Defaults to us-east-1.'),
  endpoint: z.url().optional().describe('Endpoint URL, if it is not Amazon S3.'),
  forcePathStyle: z
    .boolean()
    .optional()
    .describe(
      'Use path-style addressing: the bucket is in the URL path, not in the host name. Many S3-compatible services require it.',
    ),
  secret: secret('AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY'),
  secretKeys: secretKeys('s3'),
});

const azure = z.object({
  container: z.string().min(3).describe('Container name.'),
  prefix,
  endpoint: z.url().optional().describe("Endpoint URL, if it is not Azure's default."),
  secret: secret('AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY'),
  secretKeys: secretKeys('azure'),
});

const gcs = z.object({
  bucket: z.string().min(3).describe('Bucket name.'),
  prefix,
  endpoint: z.url().optional().describe("Endpoint URL, if it is not Google's default."),
  secret: secret('credentials.json, the key of a service account'),
  secretKeys: secretKeys('gcs'),
});

const pvc = z.object({
  name: z.string().min(1).describe('Name of an existing PVC in the same namespace.'),
  prefix,
});

export const storeDestination = z
  .object({
    s3: s3.optional().describe('Amazon S3 or S3-compatible object storage.'),
    azure: azure.optional().describe('Azure Blob Storage.'),
    gcs: gcs.optional().describe('Google Cloud Storage.'),
    claim: pvc.optional().describe('A PersistentVolumeClaim, for trying out backups without object storage.'),
  })
  .refine((place) => Object.values(place).filter((each) => each !== undefined).length === 1, {
    error: 'name exactly one of s3, azure, gcs and claim',
  })
  .refine(({ s3, azure, gcs }) => [s3, azure, gcs].every((bucket) => !bucket?.secretKeys || bucket.secret), {
    error: 'secretKeys needs secret, the name of the Secret with those keys',
  });

export type StoreDestination = z.infer<typeof storeDestination>;

/** The name of the Secret that holds its credentials, where it needs any. */
export const secretOf = ({ s3, azure, gcs }: StoreDestination): string | undefined =>
  (s3 ?? azure ?? gcs)?.secret;

/** The keys that the Secret must have, each with the standard key that it stands for. */
export const keysOf = (
  kind: BucketKind,
  chosen: Record<string, string | undefined> = {},
): { key: string; standard: string }[] =>
  Object.entries(standardKeys[kind]).map(([field, standard]) => ({
    key: chosen[field] ?? standard,
    standard,
  }));
