import { z } from 'zod';
import { group, image, resources, text, url } from './fields.ts';

/** The values of the chart for NATS and Redis. */

const persistence = group('The claim of the bundled NATS, for the history that people ask about.', {
  enabled: z
    .boolean()
    .default(true)
    .describe(
      'Whether there is one. Without, the history ends with each pod. Quorate itself needs none, so this can be changed at any time; turning it off deletes the claim.',
    ),
  size: z.string().default('4Gi').describe('Its size; the streams reserve 2.1 GiB of it.'),
  storageClass: text("Its storage class; empty: the cluster's default."),
  existingClaim: text(
    'A PVC of yours, in place of one of the chart. Empty: the one that the first version of the chart has made, if Helm finds it.',
  ),
  chown: z
    .boolean()
    .default(true)
    .describe(
      'Whether the pod first makes the volume its own, as root with no capability but CHOWN, since hostPath and NFS ignore `fsGroup`. Turn it off in a namespace for `restricted` pods.',
    ),
});

const tls = (server: string) =>
  group(`Certificates for TLS to an existing ${server}.`, {
    existingSecret: text(
      'Name of the Secret that holds them. Not needed where a public authority vouches for the server.',
    ),
    caKey: z
      .string()
      .default('ca.crt')
      .describe(
        'Key in the Secret of the authorities (PEM) that may vouch for the server; empty: those of Node.',
      ),
    certKey: text('Key in the Secret of the certificate (PEM) that Quorate shows, for mutual TLS.'),
    keyKey: text('Key in the Secret of the private key (PEM) of that certificate.'),
  });

export const nats = group('NATS with JetStream: the message bus.', {
  url: url(
    /^((nats|tls):\/\/[^@,\s]+(,(nats|tls):\/\/[^@,\s]+)*)?$/,
    'URLs of an existing NATS, separated by commas, without credentials: `nats://…`, or `tls://…` for TLS. Empty: one is installed for Quorate, a single server.',
  ),
  streamPrefix: url(
    /^[\w-]*$/,
    'Goes before the names of the streams EVENTS, DECISIONS and DEAD, where an existing NATS has streams of these names, e.g. `QUORATE_`.',
  ),
  auth: group('Credentials for an existing NATS.', {
    existingSecret: text('Name of the Secret that holds them; empty: none are needed.'),
    userKey: text('Key in the Secret of the user name.'),
    passwordKey: text('Key in the Secret of the password.'),
    tokenKey: text('Key in the Secret of a token, instead of user and password.'),
    credsKey: text(
      'Key in the Secret of a credentials file (JWT and seed), as `nsc generate creds` writes it.',
    ),
  }),
  tls: tls('NATS'),
  image: group(
    'Image of the bundled NATS; any that has `nats-server`, `sh`, `sleep` and `chown` on its PATH.',
    image('docker.io/library/nats', '2.14.5-alpine'),
  ),
  persistence,
  resources: resources({ cpu: '50m', memory: '64Mi' }, { cpu: '1', memory: '512Mi' }),
});

export const redis = group('Redis: the queue of tasks.', {
  url: url(
    /^(rediss?:\/\/[^@,\s]+)?$/,
    'URL of an existing Redis: `redis://…`, or `rediss://…` for TLS, without credentials. It must not evict (maxmemory-policy noeviction). Empty: one is installed for Quorate, a single server.',
  ),
  auth: group('Credentials for an existing Redis.', {
    existingSecret: text('Name of the Secret that holds them; empty: none are needed.'),
    usernameKey: text('Key in the Secret of the user name; not needed where only a password is set.'),
    passwordKey: z.string().default('password').describe('Key in the Secret of the password.'),
  }),
  tls: tls('Redis'),
  image: group(
    'Image of the bundled Redis; any that has `redis-server` and `sleep` on its PATH.',
    image('docker.io/library/redis', '7.2.16-alpine'),
  ),
  persistence: group('A PVC for the bundled Redis. Quorate needs none: it fills an empty Redis again.', {
    enabled: z.boolean().default(false).describe('Whether there is one. The volume must honour `fsGroup`.'),
    size: z.string().default('1Gi').describe('Its size.'),
    storageClass: text("Its storage class; empty: the cluster's default."),
  }),
  resources: resources({ cpu: '50m', memory: '64Mi' }, { cpu: '1', memory: '256Mi' }),
});
