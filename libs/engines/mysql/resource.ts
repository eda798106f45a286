import { z } from 'zod';
import {
  backupOfTypes,
  checkAccess,
  checkGrants,
  checkTenants,
  clusterSpec,
  databasesOf,
  imageField,
  keepAfterDelete,
  logStorage,
  maxSize,
  memberColumns,
  memberScale,
  memberStatus,
  membersField,
  ownersInitSql,
  partsOf,
  passedOn,
  pausedField as paused,
  podSpec,
  preset,
  protections,
  type ResourceDefinition,
  replaceAfter,
  secretKey,
  standbySource,
  tenantsAllowing,
  tenantsWithDatabases,
  tls,
  usersWithGrants,
  wholeVersion,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { accountOptions, checkAccounts, databaseFields, restrictedOptions } from './users.ts';

/**
 * The Cluster resource of Oracle's archived MySQL operator (`mysql.oracle.com/v1alpha1`), so its users can migrate
 * without editing manifests. It also has the fields common to all Quorate kinds.
 */

/** The Group Replication limit. */
export const maxMembers = 9;

/** MySQL's limit. */
const longestUserName = 32;

export const oracleApi = { group: 'mysql.oracle.com', version: 'v1alpha1' };

/** Another object in the same namespace. */
export const named = z.object({ name: z.string().min(1).describe('Name of the referenced object.') });

const reference = (description: string) => named.optional().describe(description);

/** A full PVC, of which only the spec is used. */
const pvcTemplate = z.looseObject({ spec: passedOn });

/** Field names from that operator's early guides. */
const renamed = { replicas: 'members', secretRef: 'rootPasswordSecret', configRef: 'config' };

const fields = z.looseObject({
  members: membersField(1, maxMembers).describe(
    'Number of members, one of which is the primary. 3 tolerate one failure, 5 tolerate two.',
  ),
  version: z
    .string(wholeVersion(versions.mysql))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.mysql))
    .refine(
      (version) => partsOf(version).major * 100 + partsOf(version).minor >= 804,
      'must be 8.4.0 or newer',
    )
    .default(versions.mysql.default)
    .describe('MySQL version, e.g. "8.4.11".'),
  repository: imageField('docker.io/library/mysql'),
  imagePullSecret: z.array(passedOn).optional().describe('Image pull Secrets.'),
  baseServerId: z
    .number()
    .int()
    .min(1)
    .max(4294967286)
    .default(1000)
    .describe("Each member's server_id is this value plus the member's ordinal."),
  multiMaster: z
    .boolean()
    .optional()
    .describe(
      'Multi-primary mode: every member accepts writes. If two transactions change the same row concurrently, one is rolled back.',
    ),
  hostNetwork: z
    .boolean()
    .optional()
    .describe('Runs the members in the host network. Each then needs its own node, with port 3306 free.'),
  nodeSelector: z.record(z.string(), z.string()).optional().describe('Node selector of the member pods.'),
  affinity: passedOn.optional().describe('Scheduling affinity of the member pods, as in a pod.'),
  tolerations: z.array(passedOn).optional().describe('Tolerations of the member pods, as in a pod.'),
  securityContext: passedOn.optional().describe('Security context of the member pods, as in a pod.'),
  volumeClaimTemplate: pvcTemplate
    .default({ spec: { resources: { requests: { storage: '10Gi' } } } })
    .describe("Template for each member's PVC. The data survives the loss of the pod."),
  backupVolumeClaimTemplate: pvcTemplate
    .optional()
    .describe('Ignored, and accepted for compatibility. Backups need no volume.'),
  rootPasswordSecret: named
    .extend({ secretKey })
    .optional()
    .describe(
      'Secret with the root password in the key "password". If unset, a password is generated and published in ' +
        'the Secret <name>-app.',
    ),
  config: reference(
    'ConfigMap with MySQL settings in the key "my.cnf". Changes are applied online, or by restarts where MySQL ' +
      'requires them. Switching to another ConfigMap restarts the members.',
  ),
  innodbOnly: z
    .boolean()
    .optional()
    .describe(
      'Refuses to create MyISAM, ARCHIVE and BLACKHOLE tables, also temporary ones. Group Replication rejects writes to them.',
    ),
  convertToInnodb: z
    .boolean()
    .optional()
    .describe(
      'Creates an InnoDB table, with a warning, where a statement asks for MyISAM, ARCHIVE or BLACKHOLE. It takes ' +
        'NO_ENGINE_SUBSTITUTION out of the default sql_mode. Group Replication rejects writes to non-InnoDB tables.',
    ),
  sslSecret: reference(
    'Secret with the TLS certificate of all members: ca.crt, tls.crt and tls.key. Unlike tls, it admits plaintext clients too.',
  ),
  tls,
  resources: z
    .object({
      server: passedOn.optional().describe('Requests and limits of each member, as in a container.'),
      agent: passedOn.optional().describe('Ignored, and accepted for compatibility. There is no agent.'),
    })
    .optional()
    .describe('Compute resources of the members.'),
  users: z
    .array(usersWithGrants('database', longestUserName).element.extend(accountOptions.shape))
    .optional()
    .describe(
      'Users in addition to "root". A user removed from the list can no longer log in. Its data is kept.',
    ),
  tenants: tenantsAllowing(tenantsWithDatabases, restrictedOptions.shape, {
    connectionLimit: accountOptions.shape.connectionLimit,
  }),
  databases: z
    .array(databasesOf('root').element.extend({ ...databaseFields.shape, ...ownersInitSql.shape }))
    .optional()
    .describe('Databases to create. Removing one from the list does not drop it.'),
  source: standbySource.optional(),
  backup: backupOfTypes('physical', 'logical', 'snapshot').optional(),
  storage: z
    .object({ max: maxSize, keepAfterDelete, log: logStorage('binlog') })
    .optional()
    .describe("Settings for the members' PVCs."),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

/** The names of the built-in databases, and of Quorate's account. */
export const reservedNames = /^(quorate|mysql|sys|information_schema|performance_schema)$/;

export const mysqlSpec = fields
  .superRefine(checkTenants)
  .superRefine(checkAccess('root', reservedNames, /^quorate$/))
  .superRefine(checkAccounts)
  .superRefine(checkGrants(() => false))
  .superRefine((spec, context) => {
    if (spec.multiMaster && spec.backup?.continuous) {
      const message = 'needs a single primary to archive the binlog from: remove it or spec.multiMaster';
      context.addIssue({ code: 'custom', path: ['backup', 'continuous'], message });
    }
    if (spec.multiMaster && spec.source) {
      const message = 'needs a single primary to replicate to: remove it or spec.multiMaster';
      context.addIssue({ code: 'custom', path: ['source'], message });
    }
    if (spec.source?.standby && !spec.rootPasswordSecret) {
      const message =
        'the root password replicates between both sides: name a Secret with the same password on each';
      context.addIssue({ code: 'custom', path: ['rootPasswordSecret'], message });
    }
    if (spec.tls && spec.sslSecret) {
      const message = 'conflicts with spec.tls: remove it, and name your own certificate in spec.tls.secret';
      context.addIssue({ code: 'custom', path: ['sslSecret'], message });
    }
    for (const [before, now] of Object.entries(renamed))
      if (before in spec)
        context.addIssue({ code: 'custom', path: [before], message: `was renamed to ${now}` });
  });

export type MysqlSpec = z.infer<typeof mysqlSpec>;

export const mysqlResource = {
  ...oracleApi,
  kind: 'Cluster',
  plural: 'mysqlclusters',
  singular: 'mysqlcluster',
  shortNames: ['mysql'],
  description: 'A MySQL Group Replication cluster managed by Quorate.',
  ...clusterSpec(mysqlSpec, [
    {
      ...protections.encryption,
      isOn: ({ tls, sslSecret }: MysqlSpec) => tls !== undefined || sslSecret !== undefined,
      // The clients of Oracle's operator may have no TLS. The binding Secret still leads to TLS.
      defaultValue: (spec: MysqlSpec & { externalAccess?: object }) =>
        spec.externalAccess ? {} : { allowPlaintext: true },
    },
    protections.persistence,
  ]),
  status: memberStatus,
  printerColumns: memberColumns({
    name: 'Members',
    jsonPath: '.spec.members',
    description: 'Desired number of members.',
  }),
  scale: memberScale,
} satisfies ResourceDefinition;
