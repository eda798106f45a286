import { z } from 'zod';
import { checkAccess, databasesOf, usersNamed } from '../../members/auth/users.ts';
import { continuousBackup } from '../../members/backup/spec.ts';
import { keepAfterDelete, paused, preset, replaceAfter, repository } from '../../members/spec/fields.ts';
import { passedOn, podSpec } from '../../members/spec/pod.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { partsOf } from '../../members/spec/versions.ts';
import { memberColumns, memberStatus } from '../../members/status/status.ts';
import type { ResourceDefinition } from '../../reconciler/contract.ts';
import { versions } from '../versions.ts';

/**
 * The Cluster resource: the API of Oracle's archived operator for MySQL (`mysql.oracle.com/v1alpha1`), so that its users can
 * switch without editing a file. Beside its fields it has those that all our kinds have.
 */

/** The most members that group replication takes. */
export const mostMembers = 9;

/** MySQL takes no longer name of a user. */
const longestUserName = 32;

export const oracleApi = { group: 'mysql.oracle.com', version: 'v1alpha1' };

/** Another object in the same namespace. */
export const named = z.object({ name: z.string().min(1).describe('Its name.') });

const reference = (description: string) => named.optional().describe(description);

/** A whole claim, of which the spec counts. */
const claimTemplate = z.looseObject({ spec: passedOn });

/** Early guides of that operator have them. */
const renamed = { replicas: 'members', secretRef: 'rootPasswordSecret', configRef: 'config' };

const fields = z.looseObject({
  members: z
    .number()
    .int()
    .min(1)
    .max(mostMembers)
    .default(3)
    .describe('How many servers there are. One takes writes. 3 survive the loss of one, 5 that of two.'),
  version: z
    .string(wholeVersion(versions.mysql))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.mysql))
    .refine(
      (version) => partsOf(version).major * 100 + partsOf(version).minor >= 804,
      'must be 8.4.0 or newer',
    )
    .default(versions.mysql.default)
    .describe('The version of MySQL, e.g. "8.4.2": the tag of the image.'),
  repository: repository.default('docker.io/library/mysql').describe('The image without its tag.'),
  imagePullSecret: z.array(passedOn).optional().describe('Secrets with which the image is pulled.'),
  baseServerId: z
    .number()
    .int()
    .min(1)
    .max(4294967286)
    .default(1000)
    .describe("The number of a member is added to it, and the sum is MySQL's server_id."),
  multiMaster: z
    .boolean()
    .optional()
    .describe(
      'Whether every member takes writes. Of two that change the same row at once, one is rolled back.',
    ),
  hostNetwork: z
    .boolean()
    .optional()
    .describe(
      'Whether members have the network of their nodes. Then each needs a node of its own, with port 3306.',
    ),
  nodeSelector: z
    .record(z.string(), z.string())
    .optional()
    .describe('Only nodes with these labels run members.'),
  affinity: passedOn.optional().describe('Scheduling affinity of the member pods, as in a pod.'),
  tolerations: z.array(passedOn).optional().describe('Tolerations of the member pods, as in a pod.'),
  securityContext: passedOn.optional().describe('Security context of the member pods, as in a pod.'),
  volumeClaimTemplate: claimTemplate
    .default({ spec: { resources: { requests: { storage: '10Gi' } } } })
    .describe('The claim of each member. Its data is there again when its pod is lost.'),
  backupVolumeClaimTemplate: claimTemplate
    .optional()
    .describe('Accepted for compatibility: a backup needs no volume, so it is not used.'),
  rootPasswordSecret: reference(
    'The Secret that has the password of the user root, as "password". If absent, one is made, and is in the Secret <name>-app.',
  ),
  config: reference(
    'The ConfigMap that has settings of MySQL, as "my.cnf". A change of it reaches members while they run, or by restarts if MySQL needs them. Another name restarts them.',
  ),
  sslSecret: reference('The Secret that has the certificate of all members: ca.crt, tls.crt and tls.key.'),
  resources: z
    .object({
      server: passedOn.optional().describe('Requests and limits of each member, as in a container.'),
      agent: passedOn
        .optional()
        .describe('Accepted for compatibility: there is no agent, so it is not used.'),
    })
    .optional()
    .describe('What members get of their nodes.'),
  users: usersNamed(longestUserName)
    .optional()
    .describe('Users beside "root". One that you take out may not come any more; what is its own stays.'),
  databases: databasesOf('root')
    .optional()
    .describe('Databases that are made. One that you take out stays as it is: drop it yourself.'),
  backup: continuousBackup.optional(),
  storage: z.object({ keepAfterDelete }).optional().describe('Of the claims of the members.'),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

/** Names that MySQL has itself, or that every cluster has. */
export const reservedNames = /^(quorate|mysql|sys|information_schema|performance_schema)$/;

export const mysqlSpec = fields
  .superRefine(checkAccess('root', reservedNames))
  .superRefine((spec, context) => {
    if (spec.multiMaster && spec.backup?.continuous) {
      const message = 'needs one primary, whose log is kept: take it or spec.multiMaster away';
      context.addIssue({ code: 'custom', path: ['backup', 'continuous'], message });
    }
    for (const [before, now] of Object.entries(renamed))
      if (before in spec)
        context.addIssue({ code: 'custom', path: [before], message: `is called ${now} now` });
  });

export type MysqlSpec = z.infer<typeof mysqlSpec>;

export const mysqlResource = {
  ...oracleApi,
  kind: 'Cluster',
  plural: 'mysqlclusters',
  singular: 'mysqlcluster',
  shortNames: ['mysql'],
  description: 'MySQL with group replication, kept running by Quorate.',
  spec: mysqlSpec,
  status: memberStatus,
  printerColumns: memberColumns({
    name: 'Members',
    jsonPath: '.spec.members',
    description: 'Members wanted.',
  }),
  scale: { specReplicasPath: '.spec.members', statusReplicasPath: '.status.readyMembers' },
} satisfies ResourceDefinition;
