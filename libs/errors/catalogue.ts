/**
 * Every error that Quorate can raise, in one place: its code, whether trying again can help, and what the reader should
 * do. Those of a database live in its engine.
 */
export interface Entry {
  /** `true`: the same call may succeed later without anybody changing anything. */
  retryable: boolean;
  /** What happened, in one sentence. */
  message: string;
  /** One sentence: what to do about it. */
  help: string;
}

export const entry = (retryable: boolean, message: string, help: string): Entry => ({
  retryable,
  message,
  help,
});

export const catalogue = {
  // Bad input
  SPEC_UNFIT: entry(
    false,
    'the spec is too large or too deeply nested',
    'Shorten the named field. The running cluster is not affected.',
  ),
  FORMAT_NEWER: entry(
    false,
    'a later version of Quorate wrote this',
    'Use that version of Quorate, or a later one.',
  ),
  // Configuration and start
  CONFIG_INVALID: entry(false, 'a setting is missing or invalid', 'Correct the named setting and restart.'),
  NODE_UNSUPPORTED: entry(
    false,
    'the node agent cannot reset connections on this node',
    'The agent needs a kernel with CONFIG_INET_DIAG_DESTROY, the capabilities SYS_ADMIN and NET_ADMIN, and the right nodeAgent.netnsPath.',
  ),
  PROGRAM_MISSING: entry(
    false,
    'a required program is not installed',
    'Install the listed Debian packages, or set the named environment variable to its path.',
  ),
  DOWNLOAD_FAILED: entry(
    true,
    'a download failed or has unexpected content',
    'Check that this machine can reach the URL, then retry.',
  ),
  ALREADY_RUNNING: entry(
    false,
    'Quorate is already running in this folder',
    'Use that instance, stop it, or choose another folder with --dir.',
  ),
  PROCESS_FAILED: entry(false, 'a process did not start', 'Read the named log file.'),
  KUBECTL_FAILED: entry(
    false,
    'kubectl did not apply the file',
    'Correct the file according to the error from kubectl.',
  ),
  NOT_FOUND: entry(false, 'not found', 'Check the name and the namespace.'),
  COMMAND_REFUSED: entry(false, 'the command was refused', 'Remove the named cause, then retry.'),
  COMMAND_FAILED: entry(false, 'the command did not finish', 'Remove the named cause, then retry.'),
  MANIFEST_INVALID: entry(
    false,
    'the manifest cannot be used',
    'Pass valid YAML or JSON, with resources of the kinds that this command reads.',
  ),
  PLAN_UNFORESEEN: entry(
    false,
    'the plan cannot be computed from here',
    'Run the command where the database pods are reachable, such as on a node. If the cluster has just changed, retry.',
  ),
  PLAN_BLOCKED: entry(
    false,
    'the plan is blocked, so nothing was applied',
    'Follow the advice in the plan, or apply anyway with --allow-blocked.',
  ),
  CONSOLE_UNKNOWN_USER: entry(false, 'not signed in to the console', 'Sign in with a token.'),
  CONSOLE_UNREACHABLE: entry(true, 'the console is unreachable', 'The page keeps retrying.'),
  CONSOLE_REFUSED: entry(
    false,
    'the console does not allow this',
    'See the required permissions in docs/operations/console.md.',
  ),
  PLAN_OUTDATED: entry(
    false,
    'the plan has changed since it was shown, so the edit was not applied',
    'Run the command again to see the current plan.',
  ),
  // Kubernetes API
  KUBE_UNREACHABLE: entry(
    true,
    'the Kubernetes API is unreachable',
    'Check the API server in KUBECONFIG and the network. Quorate retries.',
  ),
  KUBE_BUSY: entry(
    true,
    'the Kubernetes API is throttling requests',
    'No action needed: Quorate backs off and retries.',
  ),
  KUBE_CONFLICT: entry(
    true,
    'the object changed since it was read',
    'No action needed: the next reconcile reads it again.',
  ),
  KUBE_EXISTS: entry(
    true,
    'an object of that name already exists',
    'No action needed: the next reconcile reads it.',
  ),
  KUBE_GONE: entry(
    true,
    'the resourceVersion of the watch has expired',
    'No action needed: Quorate relists.',
  ),
  KUBE_FORBIDDEN: entry(
    false,
    'forbidden: missing RBAC permission',
    "Grant the named permission, as this version's chart does.",
  ),
  KUBE_REFUSED: entry(false, 'the Kubernetes API refused the request', "See the API server's message."),
  KUBE_INVALID: entry(
    false,
    'the Kubernetes API rejected the request as invalid',
    'Correct the field that the message names.',
  ),
  KUBE_QUOTA_EXCEEDED: entry(
    false,
    'a ResourceQuota of the namespace is exceeded',
    'Raise the named ResourceQuota, or free resources. Quorate retries at least twice a minute.',
  ),
  KUBE_ADMISSION_REFUSED: entry(
    false,
    'admission control rejected the write',
    'Change the spec, or the named webhook, LimitRange or security policy. Quorate retries at least twice a minute.',
  ),
  KUBE_WEBHOOK_FAILED: entry(
    true,
    'an admission webhook is unreachable, so the write was rejected',
    'Restore the named webhook, or delete its configuration. Quorate retries at least twice a minute.',
  ),
  KUBE_CRD_MISSING: entry(
    false,
    'a CustomResourceDefinition is not installed, and Quorate lacks the RBAC permission to install it',
    'Install it with the Helm chart, deploy/manifests or "kubectl apply -f deploy/crds".',
  ),
  KUBE_REGISTRATION: entry(
    false,
    'a Secret that registers a Kubernetes cluster cannot be used',
    'Correct the Secret: see docs/operations/multi-cluster.md. Quorate reads it again when it changes.',
  ),
  NAME_TAKEN: entry(
    false,
    'an object with the required name exists and is not owned by this cluster',
    'Create the cluster under another name. Quorate does not change that object.',
  ),
  // The message bus
  BUS_UNREACHABLE: entry(
    true,
    'NATS did not acknowledge the request',
    'Check that nats-server at NATS_URL runs with JetStream enabled. Quorate retries.',
  ),
  BUS_STREAM_TAKEN: entry(
    false,
    'a NATS stream of that name exists and was not created by Quorate',
    'Set NATS_STREAM_PREFIX.',
  ),
  BUS_NO_SPACE: entry(
    true,
    "NATS has too little disk space for Quorate's streams",
    'Give NATS more disk space, or lower QUORATE_EVENTS_MIB and QUORATE_DECISIONS_MIB.',
  ),
  BUS_TOO_LARGE: entry(
    false,
    'a message exceeds the size limit of NATS',
    'Make the named object smaller, or raise max_payload of nats-server.',
  ),
  BUS_SUBJECT: entry(
    false,
    'a name is not valid in a NATS subject',
    'Correct the label that it comes from. Use only letters, digits, dashes and dots.',
  ),
  // The task queue
  QUEUE_UNREACHABLE: entry(
    true,
    'Redis did not acknowledge the request',
    'Check that redis-server at REDIS_URL is running and reachable. Quorate retries.',
  ),
  // Reconciles and their records
  PASS_FAILED: entry(
    true,
    'a reconcile failed',
    'See the cause with `kubectl describe`. Quorate retries with backoff.',
  ),
  TASK_LOST: entry(
    true,
    'this worker lost the lock of its task',
    'Another worker takes over. If this is frequent, check the workers and Redis for CPU starvation.',
  ),
  ANSWER_TOO_LARGE: entry(
    true,
    'an answer is larger than Quorate reads',
    'Make the named server or SQL return less. See docs/reference/limits.md.',
  ),
  DEADLINE_EXCEEDED: entry(
    true,
    'a call has not returned in time, and was abandoned',
    "Quorate retries. If it recurs, report it to the engine's authors: their code ignores its abort signal.",
  ),
  WORKER_CRASHED: entry(
    false,
    'the same work has repeatedly ended its worker',
    "Find the cause in the worker's last state and log, such as OOMKilled. Then set the cluster's annotation quorate.io/retry to a new value, or edit its spec.",
  ),
  DECISION_UNREADABLE: entry(
    false,
    'a decision record does not match the published format',
    'Another program wrote the record. If the record came from NATS, you can find it in the stream DEAD.',
  ),
  NOT_RECORDED: entry(
    false,
    'no matching records were found',
    'Check the name, the namespace and --kube. Records past the retention limit are gone.',
  ),
  NO_WORKER: entry(
    true,
    'no worker runs',
    "Check Quorate's pods and their logs. Workers of 0.4.0 and earlier do not answer this command.",
  ),
  CLUSTER_NOT_FOUND: entry(false, 'there is no such cluster', '`quorate status` lists the clusters.'),
  MEMBER_NOT_FOUND: entry(false, 'there is no such member', '`quorate status` shows the members.'),
  BACKUP_NOT_FOUND: entry(false, 'there is no such backup', '`kubectl get backups` lists the backups.'),
  CLIENT_MISSING: entry(false, 'a program could not be started', 'Install it on this machine, in PATH.'),
  KEY_UNCLEAR: entry(
    false,
    'the name matches no single cluster',
    'List the clusters with "quorate status", and use <engine>/<namespace>/<name>.',
  ),
  RECORDING_REFUSED: entry(
    false,
    'the file is not a valid recording',
    'Export it again with `quorate replay … --export FILE`, and copy it as a binary file.',
  ),
  // Backups
  BACKUP_DAMAGED: entry(
    false,
    'the backup is corrupt',
    'Use another backup. "kubectl get backups" lists them.',
  ),
  BACKUP_MEMBER_UNFIT: entry(
    true,
    "this member's files cannot be backed up",
    'No action needed: the next attempt uses another member.',
  ),
  BACKUP_KEY_WRONG: entry(
    false,
    'the key does not decrypt the backup',
    'Use the key that encrypted it, in the format of age-keygen: AGE-SECRET-KEY-1…',
  ),
  BACKUP_MISSING: entry(
    false,
    'the object is missing from the backup storage',
    'The backup may have been deleted. Use another one.',
  ),
  PARTIAL_RESTORE_BUSY: entry(
    true,
    'other sessions keep the database or table from being exchanged',
    'Quorate retries. End the long transactions that use the database or table.',
  ),
  PARTIAL_RESTORE_REFUSED: entry(
    false,
    'the database or table was left as it is',
    'Remove the cause, and create another Restore.',
  ),
  RESTORE_REFUSED: entry(
    false,
    'the database does not accept the content of the backup',
    'Change the setting that refuses it, or choose another backup.',
  ),
  RESTORE_STALLED: entry(
    true,
    'the restore has stalled',
    'Quorate retries. Check the volume and the backup storage.',
  ),
  RESTORE_TOO_LATE: entry(
    false,
    'the Restore did not start within a day and has expired',
    'Create another Restore.',
  ),
  LOG_INTERRUPTED: entry(
    true,
    'WAL/binlog archive gap: a segment was removed before it was archived',
    'No action needed: Quorate takes another backup, and PITR resumes from there.',
  ),
  BACKUP_AMBIGUOUS: entry(
    false,
    'recovery would pass over newer data',
    'Delete this cluster, which is still empty. Then choose a backup with `from` and `at` of a Restore.',
  ),
  BACKUP_MEMBER_DAMAGED: entry(
    false,
    'a member has damaged data',
    'Replace that member, or restore an earlier backup.',
  ),
  SNAPSHOT_FAILED: entry(
    true,
    'a VolumeSnapshot was not taken',
    'Check `snapshotClassName`, the snapshot controller and the CSI driver.',
  ),
  SNAPSHOT_MISSING: entry(
    false,
    "the backup's VolumeSnapshots are not available",
    'Restore the backup in the namespace of its VolumeSnapshots, or use a backup of another type.',
  ),
  BACKUP_VERSION_UNFIT: entry(
    false,
    'this version cannot restore the backup',
    "Restore it into a new cluster of the backup's version.",
  ),
  COPY_DIFFERS: entry(
    false,
    'the copy differs from its source',
    'Do not rely on the copy until the difference is explained.',
  ),
  LOG_MISSING: entry(
    false,
    'the WAL/binlog archive does not cover the recovery target',
    'Choose another time, or restore a backup without `at`.',
  ),
  VOLUME_TOO_SMALL: entry(
    true,
    'the volumes are too small for the backup',
    "Raise the size that the Restore's status names. The Restore then continues.",
  ),
  STORE_UNREACHABLE: entry(
    true,
    'the backup storage is unreachable',
    'Check that pods in this namespace can reach it. Quorate retries.',
  ),
  STORE_MISSING: entry(
    false,
    'the backup bucket, container or PVC does not exist',
    'Create it, or correct its name under `to`.',
  ),
  STORE_REFUSED: entry(
    false,
    'the backup storage refused the request',
    'Check that the credentials in `to` may read, write, list and delete there.',
  ),
  STORE_OBJECT_TOO_LARGE: entry(
    false,
    'a backup file exceeds the limit of the storage on object size or upload parts',
    'Back up to a PVC, or to an object store with a higher limit.',
  ),
  STORE_FULL: entry(
    false,
    'the backup storage is full',
    'Expand the PVC or the quota, or retain fewer backups.',
  ),
  // Sandbox
  SANDBOX_FORBIDDEN: entry(
    false,
    'this machine does not let the sandbox run containers',
    'Allow user namespaces (sysctl kernel.unprivileged_userns_clone=1, or a container with --privileged), run as root, or give a real cluster in KUBECONFIG.',
  ),
  SANDBOX_ADDRESSES: entry(
    true,
    'the sandbox found no free range of loopback addresses',
    'Stop another sandbox, then start again.',
  ),
} as const satisfies Record<string, Entry>;

export type ErrorCode = keyof typeof catalogue;

/** A named error, with the fields that say which object, field or server it is about. */
export class QuorateError extends Error {
  override readonly name = 'QuorateError';
  readonly code: string;
  readonly fields: Record<string, unknown>;
  /** Trying again can help, without anybody changing anything. */
  readonly retryable: boolean;
  /** What to do about it. */
  readonly help: string;

  constructor(code: ErrorCode, detail: string, fields?: Record<string, unknown>, cause?: unknown);
  constructor(code: string, detail: string, fields: Record<string, unknown>, cause: unknown, entry: Entry);
  constructor(
    code: string,
    detail: string,
    fields: Record<string, unknown> = {},
    cause?: unknown,
    { retryable, message, help }: Entry = catalogue[code as ErrorCode],
  ) {
    super(`${message}: ${detail}`, { cause });
    this.code = code;
    this.fields = fields;
    this.retryable = retryable;
    this.help = help;
  }
}

/** Whether `error` is the named error of the catalogue. */
export const isError = (error: unknown, code: ErrorCode): error is QuorateError => hasCode(error, code);

/** Whether a request to Kubernetes failed with 404: either the object does not exist, or its kind is not served. */
export const isNotFound = (error: unknown): boolean =>
  isError(error, 'KUBE_REFUSED') && error.fields['status'] === 404;

const hasCode = (error: unknown, code: string): error is QuorateError =>
  error instanceof QuorateError && error.code === code;

/** Creates and recognizes the errors of a database's own catalogue. */
export const errorsOf = <Code extends string>(entries: Record<Code, Entry>) => ({
  make: (code: Code, detail: string, fields: Record<string, unknown> = {}, cause?: unknown): QuorateError =>
    new QuorateError(code, detail, fields, cause, entries[code]),
  is: (error: unknown, code: Code): error is QuorateError => hasCode(error, code),
});

/** The message of anything thrown, for logs and records; never a stack. */
export function messageOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(messageOf).join('; ');
  return error instanceof Error ? error.message : String(error);
}

/** The message and what to do about it, for a place that shows only one text. */
export function messageWithHelp(error: unknown): string {
  const help = error instanceof QuorateError ? error.help : '';
  return help ? `${messageOf(error).replace(/\.$/, '')}. ${help}` : messageOf(error);
}

/** An error as a record stores it. An unknown error may be transient, so it counts as retryable. */
export function describeError(error: unknown): { code: string; message: string; retryable: boolean } {
  if (error instanceof QuorateError)
    return { code: error.code, message: error.message, retryable: error.retryable };
  return { code: 'UNEXPECTED', message: messageOf(error), retryable: true };
}
