import { rowQuotations } from '../../../libs/engines/row-quotations.ts';
import { mapTexts } from './redact.ts';

/** Keeps a database's contents out of a bug report. Pure. */

const leftOut = '(left out; see --logs)';

/**
 * The beginnings of texts that go on with a line of a log, or with a row. Nothing marks where such a quotation ends, so the rest of
 * the text goes.
 */
const quotations = [
  // A failed container's last line, as facts, conditions and Events have it.
  /(exit code \d+: ).*/s,
  ...rowQuotations,
];

/** Kubernetes copies the end of a failed container's log into the pod's status, and from there it reaches statuses and records. */
export function withoutUserData<Report>(report: Report): Report {
  return mapTexts(report, (text, path) =>
    path.slice(-2).join('.') === 'terminated.message'
      ? leftOut
      : quotations.reduce((left, quotation) => left.replace(quotation, `$1${leftOut}`), text),
  ) as Report;
}
