import { z } from 'zod';
import {
  backupWithoutQueries,
  configField,
  copiedSource,
  imageField,
  membersField,
  ownKind,
  password,
  pausedField as paused,
  podSpec,
  preset,
  protections,
  replaceAfter,
  storage,
  tls,
  versions,
  wholeVersion,
} from '../../sdk/plan.ts';
import { checkSettings } from './config.ts';

export const natsSpec = z.object({
  version: z
    .string(wholeVersion(versions.nats))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+$/, wholeVersion(versions.nats))
    .default(versions.nats.default)
    .describe('NATS version, e.g. "2.14.10".'),
  image: imageField('docker.io/library/nats', '<version>-alpine'),
  members: membersField(1, 5)
    .refine(
      (count) => count !== 2,
      'must be 1, or at least 3: JetStream on two servers stops when either does',
    )
    .describe('Number of members. 3 tolerate one failure, 5 tolerate two. A single server cannot be scaled.'),
  storage: storage.default({ size: '10Gi' }).describe('The PVC of each member, which stores its streams.'),
  config: configField(
    checkSettings,
    'nats-server settings, e.g. {max_payload: 8MB}. A change causes a rolling restart.',
  ),
  password: password
    .optional()
    .describe(
      'Requires clients to log in as the user "app", with a password that is published in the Secret <name>-app. ' +
        'Routes between members then need a login too. A change causes a rolling restart.',
    ),
  tls,
  backup: backupWithoutQueries.optional(),
  source: copiedSource.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export type NatsSpec = z.infer<typeof natsSpec>;

export const natsResource = ownKind({
  kind: 'Nats',
  plural: 'nats',
  description: 'A NATS cluster with JetStream, managed by Quorate.',
  spec: natsSpec,
  protections: [
    protections.login,
    protections.encryption,
    // Earlier versions have no sync_interval.
    { ...protections.syncedWrites, appliesTo: ({ version }: NatsSpec) => !/^2\.\d\./.test(version) },
    protections.persistence,
  ],
});
