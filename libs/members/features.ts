import { adoptionCauses } from './adoption/status.ts';
import { usersFeature } from './auth/feature.ts';
import { refusalCauses } from './auth/refusals.ts';
import { backupFeature } from './backup/feature.ts';
import { invalidTimes, nextRestartMs } from './commands/restart.ts';
import type { Feature } from './feature.ts';
import { windowOf } from './maintenance/hold.ts';
import { trialDueMs } from './rollout/trial.ts';
import { rotationDueAtMs } from './rotation/schedule.ts';
import { restoreFailedCondition } from './situations/restore-failed.ts';
import { dataLostCondition } from './situations/start-empty.ts';
import { sourceFeature } from './source/feature.ts';
import { versionSupported } from './spec/version-support.ts';
import { inertCondition } from './status/inert.ts';
import { openCondition } from './status/open.ts';
import { lockCauses, podCauses } from './status/pod-causes.ts';
import { storageFeature } from './storage/feature.ts';
import { returned } from './storage/pvc-retention.ts';
import { tenantCauses } from './tenants/plan.ts';
import { tlsFeature } from './tls/feature.ts';

/**
 * Every feature that all databases share, see feature.ts. One with several parts is declared in its own folder.
 *
 * The order is that of their causes in Degraded, where a cause that may explain another comes first. It is also the order of
 * their conditions in the status.
 */
export const features = {
  storage: storageFeature,
  restart: { dueAtMs: nextRestartMs, causes: invalidTimes },
  maintenance: { dueAtMs: (world) => windowOf(world)?.untilMs },
  rotation: { dueAtMs: rotationDueAtMs },
  rollout: { requeueAfterMs: trialDueMs },
  tenants: { causes: tenantCauses },
  adoption: { causes: adoptionCauses },
  password: { requiredFacts: ({ password }) => [password], causes: refusalCauses, conditions: openCondition },
  pods: { causes: (world) => [...lockCauses(world), ...podCauses(world)] },
  tls: tlsFeature,
  users: usersFeature,
  retention: { conditions: (_, seen) => returned(seen) },
  throwAway: { conditions: dataLostCondition },
  inert: { conditions: inertCondition },
  restore: { conditions: restoreFailedCondition },
  backup: backupFeature,
  source: sourceFeature,
  version: {
    conditions(_, { rules, spec, template, nowMs }) {
      const versions = rules.versions?.(spec);
      return versions ? [versionSupported(versions, template.version, template.paths.version, nowMs)] : [];
    },
  },
} satisfies Record<string, Feature>;

export const allFeatures: Feature[] = Object.values(features);

/** The features with what the engine adds. The database's own causes follow those of its disks, which explain them. */
export const featuresWith = (ofEngine: Feature): Feature[] =>
  allFeatures.flatMap((feature) => (feature === features.storage ? [feature, ofEngine] : feature));
