import {
  type AccessChange,
  type ActContext,
  type ActionTable,
  changeAccess,
  commandAnnotation,
  done,
  entriesOf,
  moved,
  ownLoginIn,
  passwordSecretName,
  patchSeen,
  resourceTypes,
  type StepAction,
  sharedSteps,
  takeConfig,
  versionOf,
} from '../../../sdk/internal/engine.ts';
import type { CassandraMember, Connect } from '../client/client.ts';
import { mayBeInRing } from '../facts.ts';
import { app } from '../resource.ts';
import { cassandraRules } from '../rules.ts';

export interface Command {
  name: string;
  uid: string;
  /** `nodetool` arguments. */
  command: string;
}

/** Checked with the peers right before a member is deleted: it has left the ring or, with `stays`, is still in it. */
export interface Left {
  left?: { id: string; others: string[]; stays?: true };
}

export interface Endpoint {
  ip: string;
}

export interface SetPassword extends Endpoint {
  /** The version of the password Secret. */
  version: string;
}

const timeoutMs = 10_000;

export function cassandraSteps(connect: Connect) {
  const at = ({ ip }: Endpoint, { signal }: ActContext): CassandraMember =>
    connect(ip, AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]));
  const passwordsOf = ({ key, kube, signal }: ActContext) =>
    kube.get(resourceTypes.secret, key.namespace, passwordSecretName(key.name), signal);

  const ofLeft =
    <Args>(action: StepAction<Args>): StepAction<Args & Left> =>
    async (args, context) => {
      const { left } = args;
      for (const ip of left?.others ?? []) {
        const report = await at({ ip }, context).look();
        if (left && mayBeInRing(left.id, report) !== (left.stays === true))
          return moved(left.stays ? 'the member has left the ring' : 'the member is still in the ring');
      }
      return action(args, context);
    };

  const { deletePod, deleteClaim } = sharedSteps(cassandraRules);
  return {
    deletePod: ofLeft(deletePod),
    deleteClaim: ofLeft(deleteClaim),

    async guard(place: Endpoint, context) {
      await at(place, context).guard();
      return done;
    },

    async setPassword({ version, ...place }: SetPassword, context) {
      const secret = await passwordsOf(context);
      const { password, members = '' } = entriesOf(secret);
      if (password === undefined || versionOf(secret) !== version)
        return moved('the password has changed meanwhile');
      // First, because the marker of app's password records that both are set.
      if (ownLoginIn(entriesOf(secret)).otherPassword) await at(place, context).setOwnPassword(members);
      await at(place, context).keepUser(app, password, version);
      return done;
    },

    /** The only online change is the password, which `setPassword` applies. */
    takeConfig: takeConfig(async () => undefined),

    async changeAccess(args: Endpoint & AccessChange, context) {
      const { members = '' } = entriesOf(await passwordsOf(context));
      return changeAccess(at(args, context), args, members, context);
    },

    command: ({ name, uid, command }: Command, context) =>
      patchSeen('pod', name, { metadata: { uid, annotations: { [commandAnnotation]: command } } }, context),
  } satisfies ActionTable;
}
