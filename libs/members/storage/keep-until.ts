import type { Step } from '../../reconciler/contract.ts';
import type { ClaimFact, Facts } from '../facts/facts.ts';
import { keepUntilText } from '../objects/pvc.ts';
import { deleteClaim } from '../steps/plan.ts';
import type { KeepClaim } from '../steps/pvcs.ts';

/**
 * A claim that stays for a while although no member needs it: until the time in its label, and then it is deleted. People see it
 * with `kubectl get pvc -L quorate.io/keep-until`, and may write another time there. Pure.
 */

/**
 * `untilMs`: `null` where only a person ends it. `isNobodys`: it belongs to no cluster from then on, so that none ever takes it for
 * a member's.
 */
export function keepClaim(
  { name, uid }: ClaimFact,
  untilMs: number | null,
  why: string,
  isNobodys?: true,
): Step {
  const until = untilMs === null ? 'forever' : keepUntilText(untilMs);
  const args: KeepClaim = { name, uid, until, ...(isNobodys && { isNobodys }) };
  const stays = untilMs === null ? 'stays until a person deletes it' : `stays until ${until}`;
  return { step: 'keepClaim', subject: name, why: `claim ${name}: ${stays}: ${why}`, args };
}

/** It belongs to no cluster any more, and stays for good. */
export function orphanClaim({ name, uid }: ClaimFact, why: string): Step {
  const args: KeepClaim = { name, uid, until: null, isNobodys: true };
  return { step: 'keepClaim', subject: name, why: `claim ${name}: ${why}`, args };
}

/** Claims that are nobody's and stay for a while, as what a restore has replaced. */
const aside = ({ claims }: Pick<Facts, 'claims'>): ClaimFact[] =>
  claims.ok ? claims.value.filter((claim) => claim.ownerUid === null && claim.keepUntilMs != null) : [];

/** The steps for those whose time is over, and when the next one's is. */
export function endAside(facts: Pick<Facts, 'claims'>, nowMs: number): { steps: Step[]; dueMs: number } {
  const left = aside(facts)
    .filter(({ deleting }) => !deleting)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((claim) => ({ claim, leftMs: (claim.keepUntilMs ?? 0) - nowMs }));
  return {
    steps: left
      .filter(({ leftMs }) => leftMs <= 0)
      .map(({ claim }) => deleteClaim(claim, `claim ${claim.name}: the time that it was kept for is over`)),
    dueMs: Math.min(...left.filter(({ leftMs }) => leftMs > 0).map(({ leftMs }) => leftMs)),
  };
}
