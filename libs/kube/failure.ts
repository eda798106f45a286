import { type ErrorCode, messageOf, QuorateError } from '../errors/catalogue.ts';

/** A fully read response. */
export interface Reply {
  status: number;
  body: unknown;
  /** E.g. `GET /api/v1/pods`. */
  request: string;
  retryAfterSeconds?: number | undefined;
}

/** The parts of the API's `Status` object that say what went wrong. */
interface ApiStatus {
  reason: string | undefined;
  message: string | undefined;
  /** The name of the object that the status is about. */
  name: string | undefined;
  /** The fields that were refused. */
  causes: string[];
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const textOf = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

/**
 * The API server quotes parts of the object, which may include secrets: the context of a parse error, and the diff of
 * an immutable pod or PVC.
 */
const quoted = /, error found in #\d+ byte of .*|(?<=Forbidden: [^\n]*)\n.*/s;

/** The body may come from a proxy, and not be a `Status`. */
export function readStatus(body: unknown): ApiStatus {
  if (!isRecord(body) || body['kind'] !== 'Status') {
    return { reason: undefined, message: textOf(body)?.trim().slice(0, 300), name: undefined, causes: [] };
  }
  const details = isRecord(body['details']) ? body['details'] : {};
  const causes = Array.isArray(details['causes']) ? details['causes'].filter(isRecord) : [];
  return {
    reason: textOf(body['reason']),
    message: textOf(body['message'])?.replace(quoted, ''),
    name: textOf(details['name']),
    causes: causes.map((cause) => textOf(cause['field']) ?? ''),
  };
}

/**
 * Whether the response confirms that `name` does not exist. A bare 404 may come from a proxy, or mean a missing CRD.
 */
export function isAbsent({ status, body }: Reply, name: string): boolean {
  const report = readStatus(body);
  return status === 404 && report.reason === 'NotFound' && report.name === name;
}

/** Admission control rejects these writes too, but no change of a policy or of the spec helps. */
const namespaceDeleted = {
  retryable: false,
  message: 'the namespace is being deleted',
  help: 'Restore a backup from a bucket into a new namespace, if you still need the data. The deletion of a namespace cannot be undone, and includes its PVCs.',
};

/** Maps an error response to the catalogue. */
export function failureOf({ status, body, request, retryAfterSeconds }: Reply): QuorateError {
  const report = readStatus(body);
  const pause = retryAfterSeconds === undefined ? {} : { retryAfterSeconds };
  const fields = { status, reason: report.reason, message: report.message, request, ...pause };
  const detail = `${request}: ${report.message ?? report.reason ?? 'no reason given'} (${status})`;
  const refusal = admissionRefusal(status, report.message ?? '');
  if (refusal !== undefined && /because it is being terminated$/.test(report.message ?? ''))
    return new QuorateError(refusal, detail, fields, undefined, namespaceDeleted);
  if (refusal !== undefined) return new QuorateError(refusal, detail, fields);
  if (status >= 500) return new QuorateError('KUBE_UNREACHABLE', detail, fields);
  if (status === 429) return new QuorateError('KUBE_BUSY', detail, fields);
  if (status === 403) return new QuorateError('KUBE_FORBIDDEN', detail, fields);
  if (status === 410) return new QuorateError('KUBE_GONE', detail, fields);
  if (status === 409 && report.reason === 'AlreadyExists')
    return new QuorateError('KUBE_EXISTS', detail, fields);
  // A patch with the wrong uid returns 422, because the uid is immutable.
  const isAnother = status === 422 && report.causes.includes('metadata.uid');
  if (status === 409 || isAnother) return new QuorateError('KUBE_CONFLICT', detail, fields);
  // Without a reason, the response may be a proxy's.
  if ((status === 400 || status === 422) && report.reason !== undefined)
    return new QuorateError('KUBE_INVALID', detail, fields);
  return new QuorateError('KUBE_REFUSED', detail, fields);
}

/**
 * Identifies the admission controller that rejected a write by its message, because status codes are ambiguous. The
 * messages are stable since Kubernetes 1.20.
 */
function admissionRefusal(status: number, message: string): ErrorCode | undefined {
  if (/failed calling webhook/.test(message)) return 'KUBE_WEBHOOK_FAILED';
  if (/admission webhook "[^"]*" denied the request/.test(message)) return 'KUBE_ADMISSION_REFUSED';
  if (/ValidatingAdmissionPolicy '[^']*' .*denied request/.test(message)) return 'KUBE_ADMISSION_REFUSED';
  if (status !== 403) return undefined;
  if (/(exceeded|failed|status unknown for) quota:/.test(message)) return 'KUBE_QUOTA_EXCEEDED';
  // RBAC denies a request before admission.
  const isRight = /is forbidden: User "/.test(message);
  return /is forbidden: /.test(message) && !isRight ? 'KUBE_ADMISSION_REFUSED' : undefined;
}

/** For a missing or truncated response. */
export function unreachable(request: string, cause: unknown): QuorateError {
  const message = messageOf(cause) || 'no reply';
  return new QuorateError('KUBE_UNREACHABLE', `${request}: ${message}`, { request, message }, cause);
}
