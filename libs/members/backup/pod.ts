import type { KubeObject, ObjectMeta } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import { withMetadata } from '../../reconciler/inherited-metadata.ts';
import { secretOf } from '../../store/destination.ts';
import { passwordSecretName } from '../auth/password.ts';
import { isolateContainer, isolateMount } from '../inert/egress.ts';
import { jobVerdict } from '../lifecycle/auxiliary.ts';
import type { ClusterName } from '../names.ts';
import {
  defaultUid,
  type MemberSecurity,
  nonRootUid,
  restrictedContainer,
  restrictedPod,
  userAsked,
} from '../objects/security.ts';
import { script } from '../scripts/load.ts';
import type { SourceJob } from '../source/job.ts';
import type { BackupDestination, BackupPods } from '../spec/backup.ts';
import { defaultConcurrency } from '../spec/backup.ts';
import type { PodSpec } from '../spec/pod.ts';
import { amountOf, quantityOf } from '../spec/quantity.ts';
import type { DeleteObject } from '../steps/actions/objects.ts';
import { sharedStep } from '../steps/builder.ts';
import type { BackupPodFact, CopiedProgram, MemberVolume } from './facts.ts';
import { type Inherited, inheritedPod } from './inherited.ts';
import {
  type BackupJob,
  type BackupSource,
  concurrencyVariable,
  type FetchJob,
  type FillJob,
  type FindJob,
  folders,
  jobVariable,
  type LoadJob,
  type LogJob,
  progressPort,
  type ReadJob,
  runsUntilStopped,
  type Share,
  type VerifyJob,
} from './job.ts';
import type { Origin } from './origin.ts';
import type { DropsJob, PartialJob } from './partial/job.ts';

/** The pods that access the backup storage. Pure. */

/** A service mesh may add other containers, which never end. */
export const ownContainer = 'backup';

export interface JobPod {
  metadata: ObjectMeta;
  image: string;
  /** What is done, see services/backup. */
  command:
    | 'take'
    | 'verify'
    | 'reach'
    | 'load'
    | 'fill'
    | 'read'
    | 'log'
    | 'source'
    | 'find'
    | 'compare'
    | 'partial'
    | 'drops';
  job:
    | BackupJob
    | VerifyJob
    | LoadJob
    | FillJob
    | ReadJob
    | LogJob
    | SourceJob
    | FindJob
    | PartialJob
    | DropsJob;
  place: BackupDestination;
  /** Empty where it has no resource. */
  clusterName: string;
  program?: CopiedProgram | undefined;
  imagePullSecrets?: object[] | undefined;
  inherited?: Inherited | undefined;
  /** A member's PVC to read, on that member's node. */
  volume?: MemberVolume | undefined;
  /** The labels of pods that have the destination's PVC attached. It runs beside one. */
  beside?: Record<string, string> | undefined;
  /** More volumes, by mount path. */
  mounted?: Record<string, { name: string; [source: string]: unknown }>;
}

/**
 * A pod that runs one job and exits, except for `log` and `source`. It has no Kubernetes API access, and reports through its
 * termination message.
 */
export function jobPod(asked: JobPod): KubeObject {
  const { metadata, image, command, job, place, clusterName, program, imagePullSecrets } = asked;
  const folder = { name: 'program', mountPath: folders.program };
  const { inherited = { pod: {} }, volume } = asked;
  const mounted = { ...asked.mounted, ...(volume && { [folders.volume]: readOnlyClaim(volume) }) };
  const { env: _env, volumeMounts: _mounts, containerSecurityContext: _context, ...ofPod } = inherited.pod;
  const { volumes = [], nodeSelector, securityContext: _ofPod, ...passedOn } = ofPod;
  const container = jobContainer({
    name: ownContainer,
    image,
    command,
    job,
    place,
    pod: inherited.pod,
    sizing: inherited.sizing,
  });
  const annotations = { ...metadata.annotations, ...defaultUid(inherited.pod, volume?.uid || nonRootUid) };
  const env = [...container.env, ...(program?.variables ?? [])];
  const mounts = [
    ...container.volumeMounts,
    ...Object.entries(mounted).map(([mountPath, { name }]) => ({ name, mountPath, readOnly: true })),
    ...(program ? [folder] : []),
  ];
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, annotations },
    spec: {
      restartPolicy: runsUntilStopped(command) ? 'Always' : 'Never',
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: securityContextOf(inherited, place, volume),
      ...(volume && { affinity: onNode(volume) }),
      ...(asked.beside && isMounted(place) && { affinity: besidePods(asked.beside) }),
      ...passedOn,
      // The PVC may be on another node.
      ...(nodeSelector && !isMounted(place) && { nodeSelector }),
      ...(imagePullSecrets && { imagePullSecrets }),
      ...(program && { initContainers: [bringing(program, folder, container)] }),
      containers: [{ ...container, ...probes[command], env, volumeMounts: mounts }],
      volumes: [
        ...(program ? [{ name: folder.name, emptyDir: {} }] : []),
        ...jobVolumes(place, clusterName),
        ...('tls' in job && job.tls ? [{ name: 'tls', secret: { secretName: job.tls.secret } }] : []),
        ...Object.values(mounted),
        ...volumes,
      ],
    },
  };
  return withMetadata(pod, inherited.metadata);
}

/** With `readOnly` here, the kubelet applies no `fsGroup` to the files of the running member. */
const readOnlyClaim = ({ claim }: MemberVolume) => ({
  name: 'quorate-member',
  persistentVolumeClaim: { claimName: claim, readOnly: true },
});

/** Not `nodeName`: only the scheduler binds a destination PVC that waits for its first consumer. */
const onNode = ({ node }: MemberVolume): object => ({
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }],
    },
  },
});

const besidePods = (matchLabels: Record<string, string>): object => ({
  podAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { labelSelector: { matchLabels }, topologyKey: 'kubernetes.io/hostname' },
    ],
  },
});

function securityContextOf(
  { pod, isNonRoot }: Inherited,
  place: BackupDestination,
  volume?: MemberVolume,
): object {
  const seccompProfile = { type: 'RuntimeDefault' };
  const asked = userAsked(pod);
  // Earlier releases wrote to the PVC as root, and hostPath and NFS ignore `fsGroup`. All capabilities are dropped.
  const isRoot =
    isMounted(place) && (asked === 'root' || !(isNonRoot || pod.securityContext?.['runAsNonRoot']));
  // Without capabilities, root could not read the files of another user.
  if (volume ? volume.uid === 0 : isRoot) return { runAsUser: 0, fsGroup: nonRootUid, seccompProfile };
  const { fsGroup, ...own } = restrictedPod(volume?.uid ?? nonRootUid);
  return { ...own, ...(isMounted(place) && { fsGroup }), ...(asked !== 'root' && pod.securityContext) };
}

/** Readiness turns an archiving delay into a watch event. */
const readinessProbe = { httpGet: { path: '/', port: progressPort }, periodSeconds: 5, timeoutSeconds: 5 };

/** A frozen pod would keep its locks and transactions, in every database. Its end closes their connections. */
const endIfFrozen = {
  // Node starts slowly on a node that is short of CPU.
  startupProbe: { ...readinessProbe, periodSeconds: 2, failureThreshold: 300 },
  livenessProbe: {
    ...readinessProbe,
    ...{ periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6, terminationGracePeriodSeconds: 1 },
  },
};

const probes: Partial<Record<JobPod['command'], object>> = {
  log: { readinessProbe },
  take: { readinessProbe, ...endIfFrozen },
  partial: endIfFrozen,
};

/** It is copied with its shared libraries, so that it runs in any image. See program.ts. */
const bringing = (
  { name, image, tools }: CopiedProgram,
  folder: { name: string; mountPath: string },
  { securityContext, resources }: ReturnType<typeof jobContainer>,
) => ({
  name: 'bring',
  image,
  ...terminationMessage,
  securityContext,
  resources,
  volumeMounts: [folder],
  command: tools
    ? [
        'sh',
        '-c',
        `${tools.setup}; for name; do sh -c "$0" bring "$name" ${folder.mountPath} || exit; done`,
        bring,
        ...tools.names,
      ]
    : ['sh', '-c', bring, 'bring', name, folder.mountPath],
});

const bring = script('libs/members/scripts/copy-program.sh');

export const sourceOf = ({ to, folder, isEncrypted, fileOf, at, snapshots }: BackupSource): BackupSource => ({
  to,
  folder,
  isEncrypted,
  ...(fileOf !== undefined && { fileOf }),
  ...(at !== undefined && { at }),
  ...(snapshots && { snapshots }),
});

const endIfStalled = script('libs/members/scripts/end-if-stalled.sh');

/** The first of them, by which they are known. */
export const fetchContainer = 'fetch';

/** Whether such things run before the member of this pod. */
export const restores = ({ spec }: KubeObject): boolean =>
  (spec as { initContainers?: { name: string }[] } | undefined)?.initContainers?.some(
    ({ name }) => name === fetchContainer,
  ) === true;

/**
 * The init containers of a restore: download and verify the backup, build a data directory, and rename it once
 * complete. Each is idempotent, and none touches the data of a member that has started.
 */
export function restoringContainers(options: {
  engine: string;
  origin: Origin;
  share: Share;
  /** The database's image, and its restore command, if any. */
  image: string;
  restore: string[] | undefined;
  /** The member's own variables, which the restore command gets too. */
  env: object[];
  pod: PodSpec;
  sizing: BackupPods | undefined;
  security: MemberSecurity;
  /** The pod must lose its egress after the download. */
  isolates?: boolean;
  data: { name: string; mountPath: string };
}): object[] {
  const { engine, origin, share, image, restore, env, pod, security, data } = options;
  const { resources } = pod;
  const job: FetchJob = { ...sourceOf(origin), engine, share, dataFolder: data.mountPath };
  const own = (command: 'fetch' | 'isolate' | 'settle') => {
    const container = jobContainer({
      name: command,
      image: origin.image,
      command,
      job,
      place: origin,
      pod: inheritedPod(pod),
      sizing: options.sizing,
    });
    const { volumeMounts, securityContext } = container;
    return {
      ...container,
      // The member must be able to use the files. Otherwise this runs as the same user.
      securityContext: { ...securityContext, ...(security.mayBeRoot && { runAsUser: 0 }) },
      volumeMounts: [...volumeMounts, data],
    };
  };
  return [
    own(fetchContainer),
    ...(options.isolates
      ? [{ ...own('isolate'), name: isolateContainer, volumeMounts: [isolateMount] }]
      : []),
    ...(restore
      ? [
          {
            name: 'restore',
            image,
            // An image may have no shell.
            command: restore[0] === 'sh' ? ['sh', '-c', endIfStalled, 'restore', ...restore] : restore,
            env,
            ...terminationMessage,
            ...(security.container && { securityContext: security.container }),
            volumeMounts: [data, ...(pod.volumeMounts ?? [])],
            ...(resources && { resources }),
          },
        ]
      : []),
    own('settle'),
  ];
}

/** A Secret may hold the AWS CLI's files instead of single keys. These variables point the SDK to them. */
const awsFiles = [
  { name: 'AWS_SHARED_CREDENTIALS_FILE', value: `${folders.credentials}/credentials` },
  { name: 'AWS_CONFIG_FILE', value: `${folders.credentials}/config` },
];

/** The termination message is reported as the cause of a failure. */
const terminationMessage = { terminationMessagePolicy: 'FallbackToLogsOnError' };

const isMounted = ({ to }: BackupDestination): boolean => to.claim !== undefined;

interface JobContainer {
  name: string;
  image: string;
  command: JobPod['command'] | 'fetch' | 'isolate' | 'settle';
  job: JobPod['job'] | FetchJob;
  place: BackupDestination;
  /** The inherited part of `spec.pod`. */
  pod?: PodSpec;
  sizing?: BackupPods | undefined;
}

const resourcesOf = ({
  resources,
  concurrency = 0,
}: BackupPods = {}): { limits?: { memory?: unknown } | null; requests?: object } =>
  resources ?? {
    requests: { cpu: '100m', memory: '128Mi' },
    limits: { memory: quantityOf(Math.max(concurrency, defaultConcurrency) * 32 * 2 ** 20) },
  };

/** Half of the limit, because chunks are outside the heap. Node does that by itself, but only for small limits. */
function heapFlags(sizing: BackupPods | undefined): string[] {
  const bytes = sizing && amountOf(String(resourcesOf(sizing).limits?.memory));
  return bytes ? [`--max-old-space-size=${Math.ceil(bytes / 2 ** 21)}`] : [];
}

/** The threads of libuv do the compression. */
const concurrencyVariables = ({ concurrency }: BackupPods = {}) =>
  concurrency === undefined
    ? []
    : [
        { name: concurrencyVariable, value: String(concurrency) },
        { name: 'UV_THREADPOOL_SIZE', value: String(Math.max(4, Math.ceil(concurrency / 4))) },
      ];

export function jobContainer({ name, image, command, job, place, pod = {}, sizing }: JobContainer) {
  return {
    name,
    image,
    command: [
      'node',
      // Buffers are short-lived, and a small young generation frees them sooner.
      '--max-semi-space-size=1',
      ...heapFlags(sizing),
      '/app/services/backup/main.ts',
      command,
      // The sandbox replaces this address with the pod's IP.
      `0.0.0.0:${progressPort}`,
    ],
    // Kubernetes would expand `$$` and `$(NAME)`.
    env: [
      ...(pod.env ?? []),
      { name: jobVariable, value: JSON.stringify(job).replaceAll('$', '\\u0024') },
      ...(place.to.s3?.secret ? awsFiles : []),
      ...concurrencyVariables(sizing),
    ],
    ...terminationMessage,
    securityContext: {
      ...restrictedContainer,
      ...(userAsked(pod) !== 'root' && pod.containerSecurityContext),
    },
    resources: resourcesOf(sizing),
    volumeMounts: [
      { name: 'password', mountPath: folders.password, readOnly: true },
      ...('tls' in job && job.tls ? [{ name: 'tls', mountPath: folders.tls, readOnly: true }] : []),
      ...(secretOf(place.to) === undefined
        ? []
        : [{ name: 'credentials', mountPath: folders.credentials, readOnly: true }]),
      ...(place.encryption ? [{ name: 'encryption', mountPath: folders.encryption, readOnly: true }] : []),
      ...(isMounted(place) ? [{ name: 'backups', mountPath: folders.backups }] : []),
      ...(pod.volumeMounts ?? []),
    ],
  };
}

export function jobVolumes({ to, encryption }: BackupDestination, clusterName: string): object[] {
  const credentials = secretOf(to);
  return [
    {
      name: 'password',
      ...(clusterName === ''
        ? { emptyDir: {} }
        : { secret: { secretName: passwordSecretName(clusterName), optional: true } }),
    },
    ...(credentials === undefined ? [] : [{ name: 'credentials', secret: { secretName: credentials } }]),
    ...(encryption ? [{ name: 'encryption', secret: { secretName: encryption.secret } }] : []),
    ...(to.claim ? [{ name: 'backups', persistentVolumeClaim: { claimName: to.claim.name } }] : []),
  ];
}

export function deletePod({ name, uid }: BackupPodFact, why: string): Step {
  const args: DeleteObject = { type: 'pod', name, uid };
  return sharedStep('deletePod', { subject: name, why: `pod ${name}: ${why}`, args });
}

/** How long to wait after a failure, in milliseconds. */
const pauseMs = 10_000;

/** Deletes a failed pod after a delay, so that a later reconcile recreates it. */
export const tryAgain = (pod: BackupPodFact, why: string, nowMs: number): Step[] =>
  (pod.endedAtMs ?? 0) + pauseMs <= nowMs ? deletePods([pod], why) : [];

/** Deletes a pod that never starts, so that a later reconcile recreates it from the current spec. */
export const unstick = (pod: BackupPodFact, nowMs: number): Step[] =>
  jobVerdict(pod, nowMs).cause === 'neverStarts'
    ? [deletePod(pod, 'it does not start, so it is recreated')]
    : [];

export const deletePods = (pods: BackupPodFact[], why: string): Step[] =>
  pods.filter(({ deleting }) => !deleting).map((pod) => deletePod(pod, why));

/** Selects the loader pods, which are not members. */
export const loaderKey = ({ namespace, name }: ClusterName) => ({
  engine: 'load',
  namespace,
  name,
});
