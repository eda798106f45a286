import { z } from 'zod';
import {
  backupWithoutQueries,
  clusterSpec,
  compareVersions,
  configField,
  copiedSource,
  failoversField,
  healthFields,
  imageField,
  keepAfterDelete,
  maxSize,
  memberStatus,
  observedStatus,
  passedOn,
  password,
  pausedField as paused,
  podSpec,
  preset,
  type ResourceDefinition,
  type ResourceType,
  replaceAfter,
  resourceTypeOf,
  tls,
  variables,
  wholeVersion,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { checkSettings, conflicts, isForcing } from './config.ts';
import { etcdProtections } from './protections.ts';

/**
 * The EtcdCluster resource: the API of the archived coreos etcd-operator (`etcd.database.coreos.com/v1beta2`),
 * so that its users can switch without editing a file. Every field carries the sentence `kubectl explain` shows.
 */

const pod = podSpec(['app', 'etcd_'])
  .safeExtend({
    etcdEnv: variables(
      'Environment variables of the etcd container. ETCD_… variables apply where Quorate sets no flag.',
    ),
    persistentVolumeClaimSpec: passedOn
      .optional()
      .describe(
        "Spec of each member's PVC. Defaults to 10Gi of the default StorageClass, unless spec.persistence is false.",
      ),
    busyboxImage: z
      .string()
      .optional()
      .describe('Ignored, and accepted for compatibility. No init container is needed.'),
    DNSTimeoutInSecond: z
      .number()
      .int()
      .min(0)
      .optional()
      .describe('Ignored, and accepted for compatibility. etcd itself waits for its name to resolve.'),
    ClusterDomain: z
      .string()
      .regex(/^[a-z0-9.-]*$/)
      .optional()
      .describe(
        'DNS suffix of the member names, e.g. "cluster.local" for <member>.<cluster>.<namespace>.svc.cluster.local.',
      ),
  })
  .describe(
    'Settings of the member pods. A change causes a rolling update. Resources change without a restart where ' +
      'Kubernetes supports in-place resize. With fewer than three members, no member is taken down for a change, ' +
      'and the condition SpecApplied lists your options.',
  );

const secretName = (description: string) => z.string().min(1).optional().describe(description);

/** User-provided certificates, with the field names of the CoreOS etcd-operator. */
const givenTls = z
  .object({
    static: z
      .object({
        member: z
          .object({
            peerSecret: secretName('Secret for peer TLS, with peer.crt, peer.key and peer-ca.crt.'),
            serverSecret: secretName(
              'Secret for serving clients, with server.crt, server.key and server-ca.crt, the CA that verifies client certificates.',
            ),
          })
          .optional()
          .describe('TLS Secrets of the members.'),
        operatorSecret: secretName(
          'Secret that Quorate uses to connect to members, with etcd-client.crt, etcd-client.key and ' +
            'etcd-client-ca.crt. Set it together with serverSecret.',
        ),
      })
      .optional()
      .describe('TLS Secrets, in the same namespace.'),
  })
  .optional()
  .describe('Enables TLS with certificates that you provide. To have certificates issued, use spec.tls.');

export const maxMembers = 7;

const fields = z.object({
  size: z
    .number()
    .int()
    .min(1)
    .max(maxMembers)
    .describe(
      'Desired number of members, 1 to 7. Prefer an odd number: 3 tolerate one failure, 5 tolerate two.',
    ),
  repository: imageField('quay.io/coreos/etcd', 'v<version>'),
  version: z
    .string(wholeVersion(versions.etcd))
    .regex(/^v?[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.etcd))
    .default(versions.etcd.default)
    .describe('etcd version, e.g. "3.6.17".'),
  preset,
  replaceAfter,
  paused,
  backup: backupWithoutQueries.optional(),
  source: copiedSource.optional(),
  storage: z
    .object({ max: maxSize, keepAfterDelete })
    .optional()
    .describe('Settings for the PVCs created from pod.persistentVolumeClaimSpec.'),
  config: configField(
    checkSettings,
    'etcd settings by flag name, e.g. {quota-backend-bytes: 8589934592}. A change causes a rolling restart.',
  ),
  password: password
    .optional()
    .describe(
      'Enables authentication. Clients log in as "root", with a password that is published in the Secret <name>-app. ' +
        'Needs etcd 3.4 or later.',
    ),
  tls,
  TLS: givenTls,
  pod: pod.optional(),
});

export const etcdSpec = fields.superRefine((spec, context) => {
  const { tls: made, TLS: given } = spec;
  const problem = (path: string[], message: string) => context.addIssue({ code: 'custom', path, message });
  for (const { name, message } of conflicts(spec)) problem(['config', name], message);
  if (isForcing(spec))
    problem(['pod', 'etcdEnv'], 'members would lose their data with ETCD_FORCE_NEW_CLUSTER: remove it');
  if (spec.password && compareVersions(spec.version.replace(/^v/, ''), '3.4.0') < 0)
    problem(
      ['password'],
      'needs etcd 3.4 or later: earlier versions also serve the v2 API, which it does not protect',
    );
  if (made && given?.static)
    problem(['TLS'], 'certificates are either issued (tls) or provided (TLS): remove one');
  const { member: { serverSecret } = {}, operatorSecret } = given?.static ?? {};
  if ((serverSecret === undefined) !== (operatorSecret === undefined))
    problem(['TLS', 'static'], 'member.serverSecret and operatorSecret go together: set both or neither');
});

export type EtcdSpec = z.infer<typeof etcdSpec>;

const conditionTypes =
  'Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in progress. ' +
  'SpecApplied: False lists the fields not yet applied to running members. Degraded: the cluster has a ' +
  'problem (DatabaseFull, DataCorrupt, NodeNotReady, PodTerminating, ClaimPending, Unschedulable, ImagePull, ' +
  'DiskFull, ContainerFailing, PodFailed, CertificateExpiring or CertificateMissing). SurvivesNodeLoss, ' +
  'SurvivesZoneLoss: False names the node or zone whose loss would stop the cluster. VersionSupported: False ' +
  'if the version is end of life. Returned: the cluster started from the data of a deleted cluster of the ' +
  'same name. Blocked: Quorate cannot or will not proceed (one of its own rules, or QuotaExceeded, ' +
  'AdmissionRefused, WebhookFailed, SpecUnfit, Refused or Failing).';

const { readyMembers, currentVersion, targetVersion, serviceName, binding, placement, selector, operations } =
  memberStatus.shape;

export const etcdStatus = observedStatus(conditionTypes).extend({
  phase: z
    .enum(['Creating', 'Running', 'Failed', 'Stopped', 'Starting'])
    .optional()
    .describe('Creating until all initial members respond, Failed while quorum is lost, otherwise Running.'),
  reason: z.string().optional().describe('Why the phase is Failed.'),
  controlPaused: z.boolean().optional().describe('Whether spec.paused has paused reconciliation.'),
  size: z.number().int().optional().describe("Number of voting members in etcd's member list."),
  serviceName,
  binding,
  clientPort: z.number().int().optional().describe('Client port.'),
  members: z
    .object({
      ready: z.array(z.string()).optional().describe('Members that respond and have quorum.'),
      unready: z.array(z.string()).optional().describe('Members that do not respond or do not vote yet.'),
    })
    .optional()
    .describe('Member names, by readiness.'),
  placement,
  recovery: memberStatus.shape.recovery,
  operations,
  risks: memberStatus.shape.risks,
  ...healthFields,
  failovers: failoversField,
  selector,
  readyMembers,
  currentVersion,
  targetVersion,
});

/**
 * Shared by that operator's kinds. Its scope rule applies too (pkg/controller/informer.go, `managed`), except that an
 * operator for all namespaces may manage every cluster.
 */
export const coreosApi = {
  group: 'etcd.database.coreos.com',
  version: 'v1beta2',
  clusterWide: { annotation: 'etcd.database.coreos.com/scope', value: 'clusterwide' },
};

export const etcdResource = {
  ...coreosApi,
  kind: 'EtcdCluster',
  plural: 'etcdclusters',
  singular: 'etcdcluster',
  shortNames: ['etcd'],
  description: 'An etcd cluster managed by Quorate.',
  ...clusterSpec(etcdSpec, etcdProtections),
  status: etcdStatus,
  printerColumns: [
    { name: 'Size', type: 'integer', jsonPath: '.spec.size', description: 'Desired number of members.' },
    {
      name: 'Ready',
      type: 'integer',
      jsonPath: '.status.readyMembers',
      description: 'Members that respond and have quorum.',
    },
    {
      name: 'Version',
      type: 'string',
      jsonPath: '.status.currentVersion',
      description: 'Running version.',
    },
    { name: 'Phase', type: 'string', jsonPath: '.status.phase', description: 'Creating, Running or Failed.' },
    {
      name: 'Reason',
      type: 'string',
      jsonPath: '.status.reason',
      description: 'Reason for the failure.',
      priority: 1,
    },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Time since creation.',
    },
  ],
  scale: {
    specReplicasPath: '.spec.size',
    statusReplicasPath: '.status.size',
    labelSelectorPath: '.status.selector',
  },
} satisfies ResourceDefinition;

export const etcdResourceType: ResourceType = resourceTypeOf(etcdResource);
