import { resourceTypes } from '../../../kube/object.ts';
import { entriesOf, passwordSecretName, versionOf } from '../../../members/auth/password.ts';
import type { AccessChange } from '../../../members/auth/users.ts';
import { commandAnnotation } from '../../../members/objects/pod.ts';
import { takeConfig } from '../../../members/steps/config.ts';
import { patchSeen } from '../../../members/steps/objects.ts';
import { sharedSteps } from '../../../members/steps/table.ts';
import { changeAccess } from '../../../members/steps/users.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import type { CassandraMember, Connect } from '../client/client.ts';
import { app } from '../resource.ts';
import { cassandraRules } from '../rules.ts';

/** Steps that are about the ring. */

export interface Command {
  name: string;
  uid: string;
  /** In the words of `nodetool`. */
  command: string;
}

/** What the others must say right before a member is taken away: that it has no place in the ring any more, or still has it. */
export interface Left {
  left?: { id: string; others: string[]; stays?: true };
}

/** Where a member is spoken to. */
export interface Place {
  ip: string;
}

export interface SetPassword extends Place {
  /** Of the Secret that has it. */
  version: string;
}

const moved = (detail: string): StepOutcome => ({ outcome: 'moved', detail });
const done: StepOutcome = { outcome: 'done' };

/** How long one member may take to answer, in milliseconds. */
const timeoutMs = 10_000;

export function cassandraSteps(connect: Connect): Record<string, StepAction> {
  const at = ({ ip }: Place, { signal }: ActContext): CassandraMember =>
    connect(ip, AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]));
  const passwordsOf = ({ key, kube, signal }: ActContext) =>
    kube.get(resourceTypes.secret, key.namespace, passwordSecretName(key.name), signal);

  const ofLeft =
    (action: StepAction | undefined): StepAction =>
    async ({ left, ...args }: Left, context: ActContext) => {
      for (const ip of left?.others ?? []) {
        const { peers } = await at({ ip }, context).look();
        if (left && left.id in peers !== (left.stays === true))
          return moved(left.stays ? 'it has left the ring' : 'it has its place in the ring');
      }
      return action?.(args, context) ?? moved('there is no such step');
    };

  const { deletePod, deleteClaim } = sharedSteps(cassandraRules);
  return {
    deletePod: ofLeft(deletePod),
    deleteClaim: ofLeft(deleteClaim),

    async guard(place: Place, context) {
      await at(place, context).guard();
      return done;
    },

    async setPassword({ version, ...place }: SetPassword, context) {
      const secret = await passwordsOf(context);
      const { password } = entriesOf(secret);
      if (password === undefined || versionOf(secret) !== version)
        return moved('the password has changed meanwhile');
      await at(place, context).keepUser(app, password, version);
      return done;
    },

    /** Another password is for `setPassword`, and nothing else is taken here. */
    takeConfig: takeConfig(async () => undefined),

    async changeAccess(args: Place & AccessChange, context) {
      const { members = '' } = entriesOf(await passwordsOf(context));
      return changeAccess(at(args, context), args, members, context);
    },

    command: ({ name, uid, command }: Command, context) =>
      patchSeen('pod', name, { metadata: { uid, annotations: { [commandAnnotation]: command } } }, context),
  };
}
