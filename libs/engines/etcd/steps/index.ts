import { sharedSteps } from '../../../members/steps/table.ts';
import type { StepAction } from '../../../reconciler/contract.ts';
import type { Connect } from '../client/client.ts';
import { etcdRules } from '../rules.ts';
import { setAuthentication } from './authentication.ts';
import { defragment, disarm, recount } from './database.ts';
import { withEvidence } from './evidence.ts';
import { addMember, moveLeader, promoteMember, removeMember, updateMember } from './membership.ts';

export function etcdSteps(connect: Connect): Record<string, StepAction> {
  const shared = sharedSteps(etcdRules);
  return {
    ...shared,
    ...Object.fromEntries(
      Object.entries(shared)
        .filter(([name]) => ['setImage', 'deletePod', 'deleteClaim'].includes(name))
        .map(([name, action]) => [name, withEvidence(connect, action)]),
    ),
    addMember: addMember(connect),
    promoteMember: promoteMember(connect),
    removeMember: removeMember(connect),
    updateMember: updateMember(connect),
    moveLeader: moveLeader(connect),
    defragment: defragment(connect),
    disarm: disarm(connect),
    recount: recount(connect),
    setAuthentication: setAuthentication(connect),
  };
}
