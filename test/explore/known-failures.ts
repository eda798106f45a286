import type { Finding, Rule } from './checks/finding.ts';

/**
 * Quorate's open faults that nearly every history would meet. They are printed, and fail nothing.
 * Any other open fault has only its history in histories/known.
 */

/** Nothing ends the sessions of a member that has stopped serving. */
export const isOpenFault = ({ rule, evidence }: Finding): boolean =>
  rule === 'connection-stuck' || (rule === 'stale-read' && evidence.includes('long-lived'));

/** A member that is short of CPU is taken for a failed one, by its peers and by Quorate. */
const ofStarvation: Rule[] = ['needless-failover', 'needless-restart', 'unavailable-untrue'];

/** `isCrowded`: other histories ran on the same cores. */
export const isKnown = (finding: Finding, isCrowded = false): boolean =>
  isOpenFault(finding) || (isCrowded && ofStarvation.includes(finding.rule));
