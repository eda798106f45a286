import { randomBytes } from 'node:crypto';
import { accessSync, constants } from 'node:fs';
import { hostname } from 'node:os';
import { z } from 'zod';
import { QuorateError } from '../errors/catalogue.ts';
import { traceSettings } from './trace-settings.ts';

/** One or more URLs of these schemes, separated by commas. */
const urls = (...schemes: string[]) =>
  z
    .string()
    .refine(
      (text) => text.split(',').every((url) => schemes.includes(URL.parse(url.trim())?.protocol ?? '')),
      `use a URL that begins with ${schemes.map((scheme) => `${scheme}//`).join(' or ')}`,
    );

const file = (description: string) =>
  z.string().refine(isReadable, 'cannot be read').optional().describe(description);

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

/** How to reach NATS. */
export const natsSettings = z.object({
  NATS_URL: urls('nats:', 'tls:')
    .default('nats://127.0.0.1:4222')
    .describe(
      'Comma-separated URLs of the NATS servers. With `tls://`, `NATS_CA` or `NATS_CERT`, TLS is required.',
    ),
  NATS_STREAM_PREFIX: z
    .string()
    .regex(/^[\w-]*$/)
    .optional()
    .describe(
      'Prefix for the stream names `EVENTS`, `DECISIONS` and `DEAD`, e.g. `QUORATE_`. Set the same value on all services.',
    ),
  NATS_USER: z.string().optional().describe('User name.'),
  NATS_PASSWORD: z.string().optional().describe('Password of the user. Secret.'),
  NATS_PASSWORD_FILE: file('Path of a file with the password, in place of `NATS_PASSWORD`.'),
  NATS_TOKEN: z.string().optional().describe('Token, instead of user and password. Secret.'),
  NATS_CREDS: file('Path of a credentials file (JWT and seed) from `nsc generate creds`.'),
  NATS_CA: file(
    'Path of the CA bundle (PEM) that verifies the server. Defaults to the CAs that Node.js trusts.',
  ),
  NATS_CERT: file('Path of the client certificate (PEM).'),
  NATS_KEY: file("Path of the client certificate's private key (PEM)."),
});

/** How to reach Redis. */
export const redisSettings = z.object({
  REDIS_URL: urls('redis:', 'rediss:')
    .default('redis://127.0.0.1:6379')
    .describe('URL of the Redis server. `rediss://` enables TLS.'),
  REDIS_USERNAME: z.string().optional().describe('User name. Not needed for password-only authentication.'),
  REDIS_PASSWORD: z.string().optional().describe('Password. Secret.'),
  REDIS_PASSWORD_FILE: file('Path of a file with the password, in place of `REDIS_PASSWORD`.'),
  REDIS_CA: file(
    'Path of the CA bundle (PEM) that verifies the server. Defaults to the CAs that Node.js trusts.',
  ),
  REDIS_CERT: file('Path of the client certificate (PEM).'),
  REDIS_KEY: file("Path of the client certificate's private key (PEM)."),
});

/** The ID of a Kubernetes cluster is used in subjects, queue names and labels. */
export const kubeIdPattern = /^[a-z0-9][a-z0-9-]*$/;

const instanceSuffix = randomBytes(3).toString('hex');

/** The settings that every service shares. All come from the environment; each has a working default. */
export const settings = z.object({
  QUORATE_KUBE: z
    .string()
    .regex(kubeIdPattern, 'use lower-case letters, digits and dashes')
    .default('local')
    .describe('ID of the Kubernetes cluster that the services run in, as used in NATS subjects and records.'),
  QUORATE_KUBES_NAMESPACE: z
    .string()
    .optional()
    .describe(
      'Namespace in which Secrets labelled `quorate.io/kube` register more Kubernetes clusters ' +
        '(docs/operations/multi-cluster.md). If unset, there are no others.',
    ),
  QUORATE_KUBE_REQUESTS_PER_SECOND: z.coerce
    .number()
    .positive()
    .default(200)
    .describe('Sustained rate limit of each process for one Kubernetes API server, in requests per second.'),
  QUORATE_KUBE_BURST: z.coerce.number().int().min(1).default(400).describe('Burst size of that rate limit.'),
  QUORATE_NAMESPACES: z
    .string()
    .regex(/^[a-z0-9-]+(\s*,\s*[a-z0-9-]+)*$/, 'use comma-separated namespace names')
    .transform((text) => [...new Set(text.split(',').map((name) => name.trim()))].sort())
    .optional()
    .describe('Comma-separated namespaces to manage. If unset, all namespaces are managed.'),
  QUORATE_ENGINES: z
    .string()
    .optional()
    .describe(
      'Comma-separated packages or files with additional engines (docs/development/outside-engines.md). Set the ' +
        'same value on all services and the CLI.',
    ),
  QUORATE_INSTANCE: z
    .string()
    // In a container the PID is 1, and the host name is the pod's.
    .default(process.pid === 1 ? hostname() : `${hostname()}-${process.pid}`)
    .transform((name) => (name.endsWith('-') ? `${name}${instanceSuffix}` : name))
    .describe(
      'Name of this process in records and in the list of NATS connections. A name that ends with a dash gets a random suffix.',
    ),
  QUORATE_HTTP_PORT: z.coerce
    .number()
    .int()
    .min(0)
    .max(65_535)
    .optional()
    .describe(
      'Port for `/livez`, `/readyz` and `/metrics`. 0 picks a free port and logs it. If unset, they are not served.',
    ),
  QUORATE_HTTP_SOCKET: z
    .string()
    .startsWith('/')
    .optional()
    .describe(
      'Path of a Unix socket that serves the same HTTP endpoints, for processes that share a network namespace.',
    ),
  ...natsSettings.shape,
  ...traceSettings.shape,
});

export type Settings = z.infer<typeof settings>;

/** An empty variable counts as unset. Throws CONFIG_INVALID with the names of invalid ones, never their values. */
export function readConfig<Schema extends z.ZodType>(
  schema: Schema,
  environment: Record<string, string | undefined> = process.env,
): z.infer<Schema> {
  const given = Object.entries(environment).filter(([, value]) => value !== undefined && value !== '');
  const read = schema.safeParse(Object.fromEntries(given));
  if (read.success) return read.data;
  const wrong = read.error.issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`);
  throw new QuorateError('CONFIG_INVALID', wrong.join('; '));
}
