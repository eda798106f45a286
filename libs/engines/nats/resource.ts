import { z } from 'zod';
import { clusterBackup } from '../../members/backup/spec.ts';
import { paused, preset, replaceAfter, repository, storage } from '../../members/spec/fields.ts';
import { podSpec } from '../../members/spec/pod.ts';
import { ownKind } from '../../members/spec/resource.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { versions } from '../versions.ts';

export const natsSpec = z.object({
  version: z
    .string(wholeVersion(versions.nats))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+$/, wholeVersion(versions.nats))
    .default(versions.nats.default)
    .describe('The version of NATS, e.g. "2.14.5".'),
  image: repository
    .default('docker.io/library/nats')
    .describe('The image without its tag. The tag is <version>-alpine: the start script needs a shell.'),
  members: z
    .number()
    .int()
    .min(3)
    .max(5)
    .default(3)
    .describe('How many servers there are. Three can lose one of them, five can lose two.'),
  storage: storage.default({ size: '10Gi' }).describe('The volume of each member, for its streams.'),
  backup: clusterBackup.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export type NatsSpec = z.infer<typeof natsSpec>;

export const natsResource = ownKind({
  kind: 'Nats',
  plural: 'nats',
  description: 'A cluster of NATS servers that keep streams (JetStream), kept running by Quorate.',
  spec: natsSpec,
});
