import { installSnapshotApi, noSnapshotApi } from '../backup/snapshots/objects.ts';
import { imageProblem } from '../lifecycle/images.ts';
import { monitoringProblem } from '../monitoring/source.ts';
import { externalServiceName } from '../names.ts';
import { snapshotsIn } from '../objects/snapshot-source.ts';
import { compareVersions } from '../spec/versions.ts';
import type { Decided, World } from '../world.ts';
import { asksForLogin } from './login.ts';
import { persistenceProblem } from './persistence-refused.ts';

/**
 * Validates what the schema of the shared spec fields cannot: whether they suit this engine and this Kubernetes cluster. plan.ts
 * runs this before the runbook. Each check returns the evidence and the remedy, and the first problem is reported. Pure.
 */

export function sharedFieldsRefused(world: World): Decided | undefined {
  const [evidence, action] =
    persistenceProblem(world) ??
    problemOf(world) ??
    world.rules.extraEndpoints?.problem(world) ??
    imageProblem(world) ??
    durabilityProblem(world) ??
    monitoringProblem(world.rules, world.template) ??
    [];
  if (evidence === undefined || action === undefined) return undefined;
  return { message: evidence, blocked: { rule: 'an invalid spec is not applied', evidence, action } };
}

function problemOf(world: World): [evidence: string, action: string] | undefined {
  const { rules, cluster, shared, template } = world;
  const { sidecars = [], initContainers = [] } = template.pod;
  if ([...sidecars, ...initContainers].some(({ name }) => name === rules.name))
    return [`spec.pod: the container name ${rules.name} is reserved`, 'choose another name'];
  if (snapshotsIn(world).isRefused) return [`spec.backup.type: ${noSnapshotApi}`, installSnapshotApi];
  if (!shared?.externalAccess) return undefined;
  if (rules.authField !== undefined && !asksForLogin(world))
    return [
      'spec.externalAccess: any external client could read and delete all data without a password',
      `set ${rules.authField}, or remove spec.externalAccess`,
    ];
  // A member's external Service ends in its ordinal, so the name must have room for three digits.
  const longest = externalServiceName(cluster.name, template.hasMemberAddresses && 999);
  if (longest.length > 63)
    return [
      `spec.externalAccess: the Service name ${longest} is longer than 63 characters`,
      'remove spec.externalAccess, and create the Service yourself',
    ];
  return undefined;
}

function durabilityProblem({ rules, spec, shared }: World): [evidence: string, action: string] | undefined {
  if (shared?.durability !== 'strict') return undefined;
  const refused = (why: string, alternative = ''): [string, string] => [
    `spec.durability: ${why}`,
    `${alternative}remove spec.durability`,
  ];
  if (!rules.durability) return refused('Quorate does not know how this program stores its writes');
  const { members, claim, version, paths } = rules.template(spec);
  const { since = version } = rules.durability;
  if (members < 2 && rules.durability.needsReplica)
    return refused('strict needs a second member', 'add members, or ');
  if (!claim) return refused('strict needs PVCs', `set ${paths.claim}, or `);
  return compareVersions(version, since) < 0
    ? refused(`strict needs version ${since}`, 'upgrade first, and until then ')
    : undefined;
}
