import { z } from 'zod';
import {
  backupWithoutQueries,
  configField,
  copiedSource,
  imageField,
  logging,
  logStorage,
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

/** More voters only slow down writes. */
export const maxMembers = 7;

export const zookeeperSpec = z.object({
  version: z
    .string(wholeVersion(versions.zookeeper))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.zookeeper))
    .default(versions.zookeeper.default)
    .describe('ZooKeeper version, e.g. "3.9.6".'),
  image: imageField('docker.io/library/zookeeper'),
  members: membersField(1, maxMembers).describe('Number of members. 3 tolerate one failure, 5 tolerate two.'),
  storage: storage
    .extend({ log: logStorage('transaction log') })
    .default({ size: '10Gi' })
    .describe('The PVC of each member.'),
  config: configField(
    checkSettings,
    'zoo.cfg settings, e.g. {maxClientCnxns: 100}. A change causes a rolling restart.',
  ),
  password: password
    .optional()
    .describe(
      'Requires clients to log in by SASL DIGEST-MD5 as the user "app", with a password that is published in the ' +
        'Secret <name>-app. A change causes a rolling restart.',
    ),
  tls,
  backup: backupWithoutQueries.optional(),
  source: copiedSource.optional(),
  logging: logging.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export type ZookeeperSpec = z.infer<typeof zookeeperSpec>;

export const zookeeperResource = ownKind({
  kind: 'ZooKeeper',
  plural: 'zookeepers',
  description: 'A ZooKeeper ensemble managed by Quorate.',
  spec: zookeeperSpec,
  protections: [protections.login, protections.encryption, protections.persistence],
});
