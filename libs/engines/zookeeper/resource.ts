import { z } from 'zod';
import { clusterBackup, ownKind, podSpec, preset, storage } from '../../members/index.ts';
import { paused, replaceAfter, repository } from '../../members/spec/fields.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { tls } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
import { checkSettings } from './config.ts';

/** More votes only make writes slower. */
export const mostMembers = 7;

export const zookeeperSpec = z.object({
  version: z
    .string(wholeVersion(versions.zookeeper))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.zookeeper))
    .default(versions.zookeeper.default)
    .describe('The version of ZooKeeper, e.g. "3.9.6": the tag of the image.'),
  image: repository.default('docker.io/library/zookeeper').describe('The image without its tag.'),
  members: z
    .number()
    .int()
    .min(1)
    .max(mostMembers)
    .default(3)
    .describe('How many servers there are. Three can lose one of them, five can lose two.'),
  storage: storage.default({ size: '10Gi' }).describe('The volume of each member.'),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(checkSettings)
    .optional()
    .describe(
      'Settings of ZooKeeper, as in zoo.cfg, e.g. {maxClientCnxns: 100}. Members restart for them, one after another.',
    ),
  tls,
  backup: clusterBackup.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export type ZookeeperSpec = z.infer<typeof zookeeperSpec>;

export const zookeeperResource = ownKind({
  kind: 'ZooKeeper',
  plural: 'zookeepers',
  description: 'A cluster of ZooKeeper servers, kept running by Quorate.',
  spec: zookeeperSpec,
});
