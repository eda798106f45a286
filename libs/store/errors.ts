import { type ErrorCode, messageOf, QuorateError } from '../errors/catalogue.ts';

/** What the clients of the stores, and file systems, say of a failure: each has some of these fields. */
interface Said {
  name?: string;
  code?: string | number;
  status?: number;
  statusCode?: number;
  $metadata?: { httpStatusCode?: number };
}

/**
 * The error of the catalogue for what the client of a store has thrown; one that is named already stays as it is.
 *
 * @param notFound what it means that something is not found where the store does not say what.
 */
export function storeErrorOf(error: unknown, notFound: 'BACKUP_MISSING' | 'STORE_MISSING'): QuorateError {
  if (error instanceof QuorateError) return error;
  const { name = '', code, status, statusCode, $metadata } = error as Said;
  const httpStatus = $metadata?.httpStatusCode ?? statusCode ?? status ?? (Number(code) || undefined);
  const reason = typeof code === 'string' ? code : name;
  // Amazon's client has no better words for an answer without a text.
  const message = messageOf(error).replace(/^(UnknownError)?$/, reason);
  // Not with its cause: that has the whole request with it, and so what lets us in.
  const errorCode = codeOf(reason, httpStatus, message) ?? notFound;
  return new QuorateError(errorCode, message, { reason, httpStatus });
}

/** Answers of 4xx after which another attempt can succeed. */
const passing = new Set([
  // The store has forgotten the upload, after a restart or by a lifecycle rule.
  ...['NoSuchUpload', 'InvalidPart', 'InvalidBlockList'],
  // The request was cut or damaged on its way.
  ...['RequestTimeout', 'IncompleteBody', 'BadDigest', 'XAmzContentSHA256Mismatch', 'Md5Mismatch'],
  ...['OperationAborted', 'ConditionalRequestConflict'],
]);

function codeOf(reason: string, httpStatus: number | undefined, message: string): ErrorCode | undefined {
  if (/^(NoSuchBucket|ContainerNotFound)$/.test(reason) || /bucket does not exist/.test(message))
    return 'STORE_MISSING';
  if (/^(EntityTooLarge|BlockCountExceedsLimit|BlockListTooLong|EFBIG)$/.test(reason))
    return 'STORE_OBJECT_TOO_LARGE';
  if (passing.has(reason)) return 'STORE_UNREACHABLE';
  if (httpStatus === 404 || reason === 'ENOENT') return undefined;
  if (httpStatus === 507 || /^(ENOSPC|EDQUOT|QuotaExceeded)$/.test(reason)) return 'STORE_FULL';
  if (/^(EACCES|EPERM|EROFS|CredentialsProviderError)$/.test(reason)) return 'STORE_REFUSED';
  const isTransient = httpStatus === undefined || httpStatus >= 500 || [408, 429].includes(httpStatus);
  return isTransient ? 'STORE_UNREACHABLE' : 'STORE_REFUSED';
}
