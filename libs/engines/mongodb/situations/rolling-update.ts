import { renewing, type Situation } from '../../../members/index.ts';
import { minorOf, partsOf } from '../../../members/spec/versions.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import { canRun, wantedFeatures } from '../facts.ts';
import { handOver, setFeatures } from '../steps/plan.ts';
import { electableIn, type World } from '../topology.ts';

/** Members are brought to another version or to a changed spec, one after another; and to the features of that version. */

/** The one that leads comes last, and hands over before. */
export const rolling: Situation<World> = {
  reason: 'Rolling',
  decide(world) {
    const { primary, members } = world;
    const decided = renewing.decide(world);
    const step = decided?.steps?.find(({ disruptive }) => disruptive);
    if (!primary || members.length === 1 || step?.subject !== primary.name) return decided;
    const { passive } = world.set ?? {};
    if (passive && electableIn(world).every((name) => name === primary.name)) {
      const evidence = `${primary.name} is to restart, and all other voters have priority 0: ${passive.join(', ')}`;
      const action = `give one of them a priority with rs.reconfig(); or accept a pause: kubectl delete pod ${primary.name}`;
      const blocked: Blocked = {
        rule: 'a primary steps down only if another member can be elected',
        evidence,
        action,
      };
      return { message: evidence, blocked, requeueAfterMs: 10_000 };
    }
    const why = `${primary.name} hands over before it restarts`;
    return { message: why, steps: [handOver(primary, why)], requeueAfterMs: 500 };
  },
};

/** Until it is told again, or what keeps it from it is gone, it stays in between. Where it refuses, it says why. */
export const featuresBetween: Situation<World> = {
  reason: 'FeaturesChanging',
  decide({ primary, spec }) {
    const next = primary?.said.nextFeatures;
    if (!primary || next === undefined) return undefined;
    const wanted = spec.featureCompatibilityVersion ?? next;
    const why = `the features of ${wanted} are not in use yet on all members`;
    return { message: why, steps: [setFeatures(primary, wanted, why)], requeueAfterMs: 5000 };
  },
};

export const featuresChanged: Situation<World> = {
  reason: 'FeaturesChanged',
  decide({ primary, features, template, spec }) {
    const { version } = template;
    const wanted = wantedFeatures(version, features, spec.featureCompatibilityVersion);
    if (!primary || features === '' || features === wanted || !canRun(version, wanted)) return undefined;
    const why = `all members run ${version}, and use the features of ${wanted} instead of ${features}`;
    return { message: why, steps: [setFeatures(primary, wanted, why)], requeueAfterMs: 500 };
  },
};

/** A version that cannot read the data, or not with the features that are asked for. */
export const versionRefused: Situation<World> = {
  reason: 'VersionRefused',
  decide({ askedVersion, template, features, spec: { featureCompatibilityVersion: asked } }) {
    if (features === '') return undefined;
    const refuse = (evidence: string, action: string) => {
      const blocked: Blocked = {
        rule: 'a member never begins with data that it cannot read',
        evidence,
        action,
      };
      return { message: evidence, blocked, requeueAfterMs: 10_000 };
    };
    if (asked !== undefined && !canRun(template.version, asked))
      return refuse(
        `${template.version} does not have the features of ${asked}`,
        'correct spec.featureCompatibilityVersion, or remove it',
      );
    if (canRun(askedVersion, features)) return undefined;
    const evidence = `the data has the features of ${features}, and ${askedVersion} cannot read it`;
    if (partsOf(askedVersion).major < partsOf(features).major)
      return refuse(
        evidence,
        `set spec.featureCompatibilityVersion to "${minorOf(askedVersion)}" first, with spec.version ${template.version}`,
      );
    return refuse(
      evidence,
      asked === undefined
        ? `go there by way of each major version: first the one after ${features}`
        : 'remove spec.featureCompatibilityVersion, or raise it',
    );
  },
};
