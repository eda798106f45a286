import type { Step } from './step.ts';

/** Removes ever shorter stretches of steps, as long as the rest still fails. */
export async function shrink(
  steps: Step[],
  stillFails: (steps: Step[]) => Promise<boolean>,
): Promise<Step[]> {
  let kept = steps;
  for (let size = Math.floor(kept.length / 2); size >= 1; size = Math.floor(size / 2))
    for (let at = 0; at < kept.length;) {
      const rest = kept.toSpliced(at, size);
      if (rest.length > 0 && (await stillFails(rest))) kept = rest;
      else at += size;
    }
  return kept;
}
