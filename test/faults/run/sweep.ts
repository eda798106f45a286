import type { Phrase, Plan, StrikeKind } from '../plan.ts';

/** One run of a plan's steps on a lane. */
export interface Case {
  /** `<plan>`, or of a sweep `<plan>/undisturbed` and `<plan>/<how>/<number of the write>`. */
  name: string;
  plan: string;
  steps: Phrase[];
  holds: Phrase[];
  isUndisturbed: boolean;
}

/** The actions that change a cluster. Each starts a scenario, which ends at the next `settle`. */
const scenarioOf: Record<string, (given: object) => string> = {
  create: () => 'create',
  scale: (given) => `scale to ${(given as { size: number }).size}`,
  upgrade: () => 'upgrade',
  losePod: (given) => ((given as { claim: boolean }).claim ? 'heal a lost pod and claim' : 'heal a lost pod'),
  delete: () => 'delete',
};

/** The arguments of `strike` for each fault. */
const strikeOf: Record<StrikeKind, object> = {
  'kill-before': { moment: 'before', do: 'kill' },
  'kill-after': { moment: 'after', do: 'kill' },
  'stop-before': { moment: 'before', do: 'stop' },
};

/** In the undisturbed case the writes are only counted. */
const never = { ...strikeOf['kill-before'], nth: 1_000_000 };

/**
 * A plan's single case, or its sweep. A sweep has cases for each n, which strike every scenario at its n-th write, if
 * it has one. Each end state must match the undisturbed case, which comes first.
 */
export function casesOf({ name: plan, steps, holds, sweep }: Plan): Case[] {
  if (sweep === undefined) return [{ name: plan, plan, steps, holds, isUndisturbed: false }];
  const numbers = sweep.only ?? Array.from({ length: sweep.writes }, (_, index) => index + 1);
  const undisturbed = {
    name: `${plan}/undisturbed`,
    plan,
    holds,
    isUndisturbed: true,
    steps: striking(steps, never),
  };
  const struck = sweep.each.flatMap((kind) =>
    numbers.map((nth) => ({
      name: `${plan}/${kind}/${nth}`,
      plan,
      holds,
      isUndisturbed: false,
      steps: striking(steps, { ...strikeOf[kind], nth }),
    })),
  );
  return [undisturbed, ...struck];
}

function striking(steps: Phrase[], strike: object): Phrase[] {
  let scenario: string | undefined;
  return steps.flatMap((phrase): Phrase[] => {
    const begun = scenarioOf[phrase.word]?.(phrase.given as object);
    if (begun !== undefined) {
      scenario = begun;
      return [{ word: 'strike', given: strike }, phrase];
    }
    if (phrase.word !== 'settle' || scenario === undefined) return [phrase];
    const ended = { scenario };
    scenario = undefined;
    // Clients do not wait for the last writes of a scenario, and those are struck too.
    const atEnd = [phrase, { word: 'sameEnd', given: ended }];
    return [...atEnd, { word: 'release', given: { ...ended, mayBeNone: true } }, ...atEnd];
  });
}
