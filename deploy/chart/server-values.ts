import { z } from 'zod';
import { group, image, resources, text, url } from './fields.ts';

/** The values of the chart for NATS and Redis. */

const persistence = group('PVC of the bundled NATS, which stores the event and decision history.', {
  enabled: z
    .boolean()
    .default(true)
    .describe(
      'Creates the PVC. Without it, the history is lost with the pod. Reconciliation does not depend on it, so ' +
        'you can change this at any time. Disabling it deletes the PVC.',
    ),
  size: z.string().default('4Gi').describe('PVC size. The streams reserve 2.1 GiB.'),
  storageClass: text('StorageClass name. If empty, the default StorageClass is used.'),
  existingClaim: text(
    "An existing PVC to use instead of the chart's. If empty, the PVC created by the first chart version is " +
      'used, if Helm finds it.',
  ),
  chown: z
    .boolean()
    .default(true)
    .describe(
      "Changes the volume's owner at pod start, as root with only the CHOWN capability, because hostPath and NFS " +
        'ignore `fsGroup`. Helm skips it in a namespace that enforces `restricted`. With `helm template`, disable it yourself.',
    ),
});

const tls = (server: string) =>
  group(`TLS certificates for an external ${server}.`, {
    existingSecret: text(
      'Secret with the certificates. Not needed if a public CA signed the server certificate.',
    ),
    caKey: z
      .string()
      .default('ca.crt')
      .describe(
        'Secret key of the CA bundle (PEM) that verifies the server. If empty, the CAs that Node.js trusts are used.',
      ),
    certKey: text('Secret key of the client certificate (PEM), for mutual TLS.'),
    keyKey: text("Secret key of the client certificate's private key (PEM)."),
  });

export const serverLogins = z
  .enum(['generated', 'none'])
  .default('generated')
  .describe(
    'Whether the bundled NATS and Redis require passwords, which Quorate generates (docs/operations/server-logins.md). ' +
      'With `none`, only NetworkPolicies protect them. A change restarts no member.',
  );

export const nats = group('NATS with JetStream: the message bus.', {
  url: url(
    /^((nats|tls):\/\/[^@,\s]+(,(nats|tls):\/\/[^@,\s]+)*)?$/,
    'Comma-separated URLs of an external NATS, without credentials: `nats://…`, or `tls://…` for TLS. If ' +
      'empty, the chart installs a single NATS server.',
  ),
  streamPrefix: url(
    /^[\w-]*$/,
    'Prefix for the stream names EVENTS, DECISIONS and DEAD, e.g. `QUORATE_`. Set it if an external NATS already uses these names.',
  ),
  auth: group('Credentials for an external NATS.', {
    existingSecret: text('Secret with the credentials. Leave it empty if none are needed.'),
    userKey: text('Secret key of the user name.'),
    passwordKey: text('Secret key of the password.'),
    tokenKey: text('Secret key of a token, used instead of user and password.'),
    credsKey: text('Secret key of a credentials file (JWT and seed) from `nsc generate creds`.'),
  }),
  tls: tls('NATS'),
  image: group(
    'Image of the bundled NATS. It needs `nats-server`, `sh`, `sleep` and `chown` on its PATH.',
    image('docker.io/library/nats', '2.14.10-alpine'),
  ),
  persistence,
  resources: resources({ cpu: '50m', memory: '192Mi' }, { cpu: '1', memory: '512Mi' }),
});

export const redis = group('Redis: the task queue.', {
  url: url(
    /^(rediss?:\/\/[^@,\s]+)?$/,
    'URL of an external Redis, without credentials: `redis://…`, or `rediss://…` for TLS. It must run with ' +
      '`maxmemory-policy noeviction`. If empty, the chart installs a single Redis server.',
  ),
  auth: group('Credentials for an external Redis.', {
    existingSecret: text('Secret with the credentials. Leave it empty if none are needed.'),
    usernameKey: text('Secret key of the user name. Not needed for password-only authentication.'),
    passwordKey: z.string().default('password').describe('Secret key of the password.'),
  }),
  tls: tls('Redis'),
  image: group(
    'Image of the bundled Redis. It needs `redis-server` and `sleep` on its PATH, and `sh` for a login.',
    image('docker.io/library/redis', '7.2.17-alpine'),
  ),
  persistence: group('Optional PVC for the bundled Redis. Quorate refills an empty Redis by itself.', {
    enabled: z.boolean().default(false).describe('Creates the PVC. The volume must honour `fsGroup`.'),
    size: z.string().default('1Gi').describe('PVC size.'),
    storageClass: text('StorageClass name. If empty, the default StorageClass is used.'),
  }),
  resources: resources({ cpu: '50m', memory: '64Mi' }, { cpu: '1', memory: '256Mi' }),
});
