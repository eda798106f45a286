import { z } from 'zod';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { ResourceType } from '../../kube/object.ts';
import { clusterBackup, podSpec, preset } from '../../members/index.ts';
import { keepAfterDelete, paused, replaceAfter, repository } from '../../members/spec/fields.ts';
import { passedOn, variables } from '../../members/spec/pod.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { memberStatus } from '../../members/status/status.ts';
import { tls } from '../../members/tls/certificates.ts';
import type { ResourceDefinition } from '../../reconciler/contract.ts';
import { observedStatus } from '../../reconciler/status.ts';
import { versions } from '../versions.ts';
import { checkSettings, conflicts, isForcing } from './config.ts';

/**
 * The EtcdCluster resource: the API of the archived coreos etcd-operator (`etcd.database.coreos.com/v1beta2`),
 * so that its users can switch without editing a file. Every field carries the sentence `kubectl explain` shows.
 */

const pod = podSpec(['app', 'etcd_'])
  .extend({
    etcdEnv: variables(
      'Environment of the etcd container; ETCD_… variables configure etcd where Quorate sets no flag.',
    ),
    persistentVolumeClaimSpec: passedOn
      .optional()
      .describe(
        'A claim of this spec is made for each member, and a member whose pod is lost returns with its data. Without it a member lives as long as its pod.',
      ),
    busyboxImage: z
      .string()
      .optional()
      .describe('Accepted for compatibility; no init container is needed, so it is not used.'),
    DNSTimeoutInSecond: z
      .number()
      .int()
      .min(0)
      .optional()
      .describe('Accepted for compatibility; etcd itself waits for its name to resolve, so it is not used.'),
    ClusterDomain: z
      .string()
      .regex(/^[a-z0-9.-]*$/)
      .optional()
      .describe(
        'Appended to the members\' names, e.g. "cluster.local" for <member>.<cluster>.<namespace>.svc.cluster.local.',
      ),
  })
  .describe(
    'How the pods of the members are made. A change reaches running members one after another, as an upgrade does; resources without a restart where Kubernetes can resize a pod. Of fewer than three members none is taken away for it, and the condition SpecApplied says what you can do.',
  );

const secretName = (description: string) => z.string().min(1).optional().describe(description);

/** Certificates in Secrets that somebody else makes, under the names of the coreos etcd-operator. */
const givenTls = z
  .object({
    static: z
      .object({
        member: z
          .object({
            peerSecret: secretName('Between members: peer.crt, peer.key and peer-ca.crt.'),
            serverSecret: secretName(
              'For clients: server.crt, server.key and server-ca.crt, which checks the certificates of clients.',
            ),
          })
          .optional()
          .describe('What members have.'),
        operatorSecret: secretName(
          'With which Quorate comes to members: etcd-client.crt, etcd-client.key and etcd-client-ca.crt. It goes with serverSecret.',
        ),
      })
      .optional()
      .describe('Secrets of this namespace.'),
  })
  .optional()
  .describe('Members speak TLS, with certificates that you give. Use tls to have them made.');

/** The most members that a cluster can have. */
export const mostMembers = 7;

const fields = z.object({
  size: z
    .number()
    .int()
    .min(1)
    .max(mostMembers)
    .describe('The number of members wanted, 1 to 7. Odd numbers survive more: 3 lose one, 5 lose two.'),
  repository: repository
    .default('quay.io/coreos/etcd')
    .describe('The image of the members without its tag; the tag is "v" and the version.'),
  version: z
    .string(wholeVersion(versions.etcd))
    .regex(/^v?[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.etcd))
    .default(versions.etcd.default)
    .describe('The version of etcd, e.g. "3.6.14".'),
  preset,
  replaceAfter,
  paused,
  backup: clusterBackup.optional(),
  storage: z
    .object({ keepAfterDelete })
    .optional()
    .describe('Of the claims that are made by pod.persistentVolumeClaimSpec.'),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(checkSettings)
    .optional()
    .describe(
      'Settings of etcd, by the names of its flags, e.g. {quota-backend-bytes: 8589934592}. A change restarts one member after another.',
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
    problem(['pod', 'etcdEnv'], 'members would lose their data by ETCD_FORCE_NEW_CLUSTER: remove it');
  if (made && given?.static)
    problem(['TLS'], 'certificates are either made (tls) or given (TLS): remove one');
  const { member: { serverSecret } = {}, operatorSecret } = given?.static ?? {};
  if ((serverSecret === undefined) !== (operatorSecret === undefined))
    problem(['TLS', 'static'], 'member.serverSecret and operatorSecret go together: name both, or none');
});

export type EtcdSpec = z.infer<typeof etcdSpec>;

const conditionTypes =
  'Available: clients are served. Recovering, Scaling, Upgrading: Quorate is at it. SpecApplied: False names the fields that running members were not made with. Degraded: something hinders the cluster (DatabaseFull, DataCorrupt, NodeNotReady, PodTerminating, ClaimPending, Unschedulable, ImagePull, DiskFull, ContainerFailing, PodFailed, CertificateExpiring or CertificateMissing). SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would stop it. VersionSupported: False if the version is end of life. Returned: it began with the data of a deleted cluster of its name. Blocked: Quorate cannot or will not go on (a rule of its own, or QuotaExceeded, AdmissionRefused, WebhookFailed, SpecUnfit, Refused or Failing).';

const { readyMembers, currentVersion, targetVersion, serviceName, binding, placement } = memberStatus.shape;

export const etcdStatus = observedStatus(conditionTypes).extend({
  phase: z
    .enum(['Creating', 'Running', 'Failed'])
    .optional()
    .describe('Creating until all first members answer; Failed while quorum is lost; else Running.'),
  reason: z.string().optional().describe('Why the phase is Failed.'),
  controlPaused: z
    .boolean()
    .optional()
    .describe('Whether Quorate leaves the cluster alone because spec.paused asks it to.'),
  size: z.number().int().optional().describe('The number of voting members that etcd itself lists.'),
  serviceName,
  binding,
  clientPort: z.number().int().optional().describe('The port for clients.'),
  members: z
    .object({
      ready: z.array(z.string()).optional().describe('Members that answer and reach quorum.'),
      unready: z.array(z.string()).optional().describe('Members that do not answer, or do not vote yet.'),
    })
    .optional()
    .describe('The members by name.'),
  placement,
  readyMembers,
  currentVersion,
  targetVersion,
});

/**
 * What all kinds of that operator have in common. Who looks after which clusters goes by its rule, too
 * (pkg/controller/informer.go, `managed`), but that an operator for every namespace may take them all.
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
  description: 'A cluster of etcd, the consistent key-value store, kept running by Quorate.',
  spec: etcdSpec,
  status: etcdStatus,
  printerColumns: [
    { name: 'Size', type: 'integer', jsonPath: '.spec.size', description: 'Members wanted.' },
    {
      name: 'Ready',
      type: 'integer',
      jsonPath: '.status.readyMembers',
      description: 'Members that answer and reach quorum.',
    },
    {
      name: 'Version',
      type: 'string',
      jsonPath: '.status.currentVersion',
      description: 'The version that runs.',
    },
    { name: 'Phase', type: 'string', jsonPath: '.status.phase', description: 'Creating, Running or Failed.' },
    {
      name: 'Reason',
      type: 'string',
      jsonPath: '.status.reason',
      description: 'Why it failed.',
      priority: 1,
    },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Since when it exists.',
    },
  ],
  scale: { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' },
} satisfies ResourceDefinition;

export const etcdResourceType: ResourceType = resourceTypeOf(etcdResource);
