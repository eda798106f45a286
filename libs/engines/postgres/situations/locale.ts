import { type Blocked, configReloaded, hasExited, type Situation } from '../../../sdk/plan.ts';
import { defaultLocale, isSameLocale, localeIn, localeText } from '../locale.ts';
import type { World } from '../topology.ts';

/** The locale can be corrected until initdb has run, and never changed afterwards. Pure. */

/** initdb fails with a locale that the image lacks. */
export const localeCorrected: Situation<World> = {
  reason: configReloaded.reason,
  decide(world) {
    if (world.notes?.formed) return undefined;
    const wanted = localeIn(world.template.config?.text);
    const pods = world.pods.filter((pod) => hasExited(pod) && localeIn(pod.config) !== wanted);
    return configReloaded.decide({ ...world, pods });
  },
};

/** Without `spec.locale` any is right: a restore or a standby has the locale of its origin. */
export function localeConflict({ spec, primary }: World): Blocked | undefined {
  if (!spec.locale || !primary?.report) return undefined;
  const [has, asked] = [primary.report.locale ?? defaultLocale, localeText(spec.locale)];
  if (isSameLocale(has, asked)) return undefined;
  return {
    rule: 'the locale is fixed by initdb, because indexes are sorted by it',
    evidence: `the cluster has the locale ${has}, but spec.locale is ${asked}`,
    action:
      'revert or remove spec.locale. For another locale, run CREATE DATABASE with TEMPLATE template0 and that locale',
  };
}

/** Comes last, so that the cluster is still operated. */
export const localeRefused: Situation<World> = {
  reason: 'LocaleRefused',
  decide(world) {
    const blocked = localeConflict(world);
    return blocked && { message: blocked.evidence, blocked, requeueAfterMs: 10_000 };
  },
};
