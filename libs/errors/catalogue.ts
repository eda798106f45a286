/**
 * Every error that Quorate can raise, in one place: its code, whether trying again can help, and what the reader should
 * do. Those of a database live in its engine.
 */
export interface Entry {
  /** `true`: the same call may succeed later without anybody changing anything. */
  retryable: boolean;
  /** One sentence for the person who reads the log: what happened. */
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
    'the spec is too long or too deep to be worked with',
    'Shorten the named field; the running cluster stays as it is until then.',
  ),
  FORMAT_NEWER: entry(
    false,
    'a later version of Quorate wrote this',
    'Use that version of Quorate, or a later one.',
  ),
  // Configuration and start
  CONFIG_INVALID: entry(false, 'a setting is missing or wrong', 'Correct the named setting and start again.'),
  PROGRAM_MISSING: entry(
    false,
    'a program that Quorate needs is not installed',
    'Install the listed Debian packages, or name the program in the environment variable shown.',
  ),
  DOWNLOAD_FAILED: entry(
    true,
    'a file could not be downloaded, or is not the one that it should be',
    'Check that this machine reaches the named address, and start again.',
  ),
  ALREADY_RUNNING: entry(
    false,
    'Quorate runs in this folder already',
    'Use what runs there, or stop it first, or choose another folder with --dir.',
  ),
  PROCESS_FAILED: entry(
    false,
    'a process did not start',
    'Read the named log; it says why the process ended.',
  ),
  KUBECTL_FAILED: entry(
    false,
    'kubectl did not apply the file',
    'Read what kubectl says and correct the file.',
  ),
  MANIFEST_INVALID: entry(
    false,
    'the file cannot be planned',
    'Name a file of YAML or JSON with a resource of an engine that Quorate knows.',
  ),
  PLAN_UNFORESEEN: entry(
    false,
    'what would happen cannot be foreseen from here',
    "Run it where the members' pods can be reached, e.g. on a node or in a pod; if something has just happened, try again.",
  ),
  PLAN_BLOCKED: entry(
    false,
    'the plan is blocked, so nothing was applied',
    'Do what the plan says you can do, or apply it all the same with --allow-blocked.',
  ),
  CONSOLE_UNKNOWN_USER: entry(false, 'the console does not know who asks', 'Sign in with a token.'),
  CONSOLE_UNREACHABLE: entry(true, 'the console does not answer', 'The page goes on trying.'),
  CONSOLE_REFUSED: entry(
    false,
    'the console does not allow this',
    'docs/operations/console.md says who may do what.',
  ),
  PLAN_OUTDATED: entry(
    false,
    'something else would be done now than was shown, so the edit was not applied',
    'Run it again: it shows what would be done now.',
  ),
  // Kubernetes API
  KUBE_UNREACHABLE: entry(
    true,
    'the Kubernetes API did not answer',
    'Check that the API server in KUBECONFIG runs and can be reached; Quorate keeps trying.',
  ),
  KUBE_BUSY: entry(true, 'the Kubernetes API asked to slow down', 'Nothing: Quorate waits and tries again.'),
  KUBE_CONFLICT: entry(
    true,
    'the object changed since it was read',
    'Nothing: the next pass reads it again and decides anew.',
  ),
  KUBE_EXISTS: entry(true, 'an object of that name exists already', 'Nothing: the next pass looks at it.'),
  KUBE_GONE: entry(true, 'the watched history is no longer kept', 'Nothing: Quorate lists again.'),
  KUBE_FORBIDDEN: entry(
    false,
    'there is no right to the request at the Kubernetes API',
    "Give Quorate the named right, as this version's chart does.",
  ),
  KUBE_REFUSED: entry(
    false,
    'the Kubernetes API refused the request',
    'Read the reason: it names what the API does not know.',
  ),
  KUBE_INVALID: entry(
    false,
    'the Kubernetes API found the request itself wrong',
    'Read the reason: it names the field.',
  ),
  KUBE_QUOTA_EXCEEDED: entry(
    false,
    'a quota of the namespace does not allow the write',
    'Raise the named ResourceQuota or delete what fills it; Quorate tries again at least twice a minute.',
  ),
  KUBE_ADMISSION_REFUSED: entry(
    false,
    "a rule of the Kubernetes cluster's own refused the write",
    'Change what the named webhook, limit range or security policy objects to, or that rule; Quorate tries again at least twice a minute.',
  ),
  KUBE_WEBHOOK_FAILED: entry(
    true,
    'an admission webhook could not be asked, so the write was refused',
    'Bring the named webhook back, or delete its configuration; Quorate tries again at least twice a minute.',
  ),
  KUBE_CRD_MISSING: entry(
    false,
    'a CustomResourceDefinition is not installed, and there is no right to install it',
    'Install it: the Helm chart and deploy/manifests bring it, or "kubectl apply -f deploy/crds".',
  ),
  KUBE_REGISTRATION: entry(
    false,
    'a Secret that registers a Kubernetes cluster cannot be used',
    'Correct the Secret as docs/operations/multi-cluster.md says; it is read again as soon as it changes.',
  ),
  NAME_TAKEN: entry(
    false,
    'an object of the name that is needed belongs to somebody else',
    'Create the cluster under another name; the named object is left as it is.',
  ),
  // The message bus
  BUS_UNREACHABLE: entry(
    true,
    'NATS did not confirm the request',
    'Check that nats-server at NATS_URL runs with JetStream enabled; Quorate keeps trying.',
  ),
  BUS_STREAM_TAKEN: entry(false, 'somebody else has a NATS stream of that name', 'Set NATS_STREAM_PREFIX.'),
  BUS_TOO_LARGE: entry(
    false,
    'a message is larger than NATS takes',
    'Make the named object smaller, or raise max_payload of nats-server.',
  ),
  BUS_SUBJECT: entry(
    false,
    'a name cannot be part of a subject',
    'Correct the label that the name comes from: letters, digits, dashes and dots, as Kubernetes names have.',
  ),
  // The task queue
  QUEUE_UNREACHABLE: entry(
    true,
    'Redis did not confirm the request',
    'Check that redis-server at REDIS_URL runs and can be reached; Quorate keeps trying.',
  ),
  // Passes and their records
  PASS_FAILED: entry(
    true,
    'a pass could not finish',
    'Read the reason; the cluster is tried again after a growing delay, and `kubectl describe` shows what failed.',
  ),
  TASK_LOST: entry(
    true,
    'this worker no longer held the task',
    'Nothing: another worker has it and looks anew; if it happens often, see whether workers or Redis are starved.',
  ),
  DECISION_UNREADABLE: entry(
    false,
    'a decision record does not have the published format',
    'Another program wrote it. If it came from NATS, the stream DEAD has it.',
  ),
  NOT_RECORDED: entry(
    false,
    'nothing that is kept tells of it',
    'Check the name, the namespace and the kube; what is older than the streams keep is gone.',
  ),
  KEY_UNCLEAR: entry(
    false,
    'the name alone does not say which cluster is meant',
    'Name it as <engine>/<namespace>/<name>.',
  ),
  RECORDING_REFUSED: entry(
    false,
    'a file is no recording that can be trusted',
    'Export it again with `quorate replay … --export FILE`, and copy it as a binary file.',
  ),
  // Backups
  BACKUP_DAMAGED: entry(
    false,
    'a backup is not as it was kept',
    'Take another one; "kubectl get backups" shows them.',
  ),
  BACKUP_KEY_WRONG: entry(
    false,
    'the key does not open the backup',
    'Give the key with which it was made, as age-keygen writes it: AGE-SECRET-KEY-1…',
  ),
  BACKUP_MISSING: entry(
    false,
    'the store has no such object',
    'Choose a backup that is still there; somebody else may have deleted this one.',
  ),
  RESTORE_TOO_LATE: entry(
    false,
    'a restore has waited for more than a day, and replaces nothing any more',
    'To go back all the same, create another one.',
  ),
  LOG_INTERRUPTED: entry(
    true,
    'a part of what was written is gone before it could be kept',
    'Nothing: another backup is made, and a Restore can go back to any moment after that again.',
  ),
  LOG_MISSING: entry(
    false,
    'what was written until that moment is not kept',
    'Ask for another moment, or restore a backup as it is.',
  ),
  VOLUME_TOO_SMALL: entry(
    true,
    'the volumes of members have no room for the backup',
    'Raise `storage.size` in the spec of the cluster; it is looked at again.',
  ),
  STORE_UNREACHABLE: entry(
    true,
    'the store of backups did not answer',
    'Check that it can be reached from the pods of this namespace; it is tried again.',
  ),
  STORE_MISSING: entry(
    false,
    'there is no such bucket, container or claim to keep backups in',
    'Create it, or correct its name under `to`.',
  ),
  STORE_REFUSED: entry(
    false,
    'the store of backups refused the request',
    'Read the reason; the credentials that `to` names need the right to read, write, list and delete there.',
  ),
  STORE_FULL: entry(
    false,
    'the store of backups has no room left',
    'Make the claim or the quota larger, or keep fewer backups.',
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

const hasCode = (error: unknown, code: string): error is QuorateError =>
  error instanceof QuorateError && error.code === code;

/** Makes the errors of a database from a catalogue of its own, and tells them apart. */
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

/** Anything thrown, as a record keeps it. What is not of the catalogue may pass, so it counts as retryable. */
export function describeError(error: unknown): { code: string; message: string; retryable: boolean } {
  if (error instanceof QuorateError)
    return { code: error.code, message: error.message, retryable: error.retryable };
  return { code: 'UNEXPECTED', message: messageOf(error), retryable: true };
}
