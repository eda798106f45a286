import { monitoringProblem } from '../monitoring/source.ts';
import { externalServiceName } from '../names.ts';
import { asksForLogin } from '../status/open.ts';
import type { Decided, World } from '../world.ts';

/** Refuses a spec whose shared fields conflict with the engine, which their schema cannot know. Pure. */
export function sharedFieldsRefused(world: World): Decided | undefined {
  const [evidence, action] = problemOf(world) ?? monitoringProblem(world.rules, world.template) ?? [];
  if (evidence === undefined || action === undefined) return undefined;
  return { message: evidence, blocked: { rule: 'an invalid spec is not applied', evidence, action } };
}

function problemOf(world: World): [evidence: string, action: string] | undefined {
  const { rules, cluster, shared, template } = world;
  const { sidecars = [], initContainers = [] } = template.pod;
  if ([...sidecars, ...initContainers].some(({ name }) => name === rules.name))
    return [`spec.pod: the container name ${rules.name} is reserved`, 'choose another name'];
  if (!shared?.externalAccess) return undefined;
  if (rules.authField !== undefined && !asksForLogin(world))
    return [
      'spec.externalAccess: any external client could read and delete all data without a password',
      `set ${rules.authField}, or remove spec.externalAccess`,
    ];
  const longest = externalServiceName(cluster.name, template.hasMemberAddresses && 999);
  if (longest.length > 63)
    return [
      `spec.externalAccess: the Service name ${longest} is longer than 63 characters`,
      'remove spec.externalAccess, and create the Service yourself',
    ];
  return undefined;
}
