import { createHmac } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { describeError } from '../../errors/catalogue.ts';
import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { Answer, ObserveContext } from '../../reconciler/contract.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import type { OwnLogin } from '../client/either-password.ts';
import type { Facts } from '../facts/facts.ts';
import { isMadeFor } from '../objects/owned.ts';
import { type Data, entriesOf } from '../objects/secret.ts';
import type { Rules, Template } from '../rules.ts';
import { parseRollout } from '../state/rollout.ts';
import { hasMissed, rotationsIn } from './rotation-stamp.ts';

/**
 * The cluster's password, for clients and between members. Members read it from the cluster's own Secret at start.
 * During a rotation the Secret holds two, and members accept both. Plans see only its version, never the values.
 */

export const passwordSecretName = (cluster: string): string => `${cluster}-password`;

/** See password-copy.ts. */
export const passwordCopyName = (cluster: string): string => `${passwordSecretName(cluster)}-copy`;

/**
 * The further keys of the members' password, in the order of a rotation (rotation/plan.ts). Members accept `next` and `previous`.
 * They refuse `former`, which is kept for PVCs that a restore has set aside before the rotation.
 */
export const membersKeys = { next: 'members-next', previous: 'members-previous', former: 'members-former' };

/** Prefix of the config line that holds the password version. */
export const passwordLine = '# password ';

export const passwordLineIn = (config = ''): string | undefined =>
  config.split('\n').find((line) => line.startsWith(passwordLine));

/** The spec has no password any more, but the members' config keeps it for as long as its Secret exists. */
export const keepsPassword = ({ rules, template }: { rules: Rules; template: Template }): boolean =>
  rules.authField !== undefined && !template.password && passwordLineIn(template.config?.text) !== undefined;

/** For a database that gets its password in another way. */
export const withoutPassword = (text: string): string =>
  text.replace(RegExp(`^${passwordLine}.*\n`, 'm'), '');

export interface PasswordFact {
  version: string;
  /**
   * The uids of the PVCs that the Secret is retained for, if the members' own password is also stored on their
   * volumes.
   */
  keptFor?: string[];
  /** The second password that members accept during a rotation. */
  other: 'next' | 'previous' | null;
  /** The same for the members' own password. */
  otherMembers?: 'next' | 'previous';
  /** Identifies the members' password, once it has been rotated. */
  membersVersion?: string;
  /** The spec names a source Secret. */
  isGiven?: true;
  /** An adopted database may have had none. */
  isEmpty?: true;
  /** Nothing shows that Quorate has made it, so it is never written. */
  isForeign?: true;
  /** The source Secret has a different password, or a rotation asks for a new generated one. */
  isOutdated: boolean;
}

/** The values themselves: never part of a fact, a plan or a message. */
export interface Passwords {
  password: string;
  other?: string;
  /** The password for members and Quorate, if it differs from the clients'. */
  members?: string;
  /** See `OwnLogin.otherPassword`. */
  otherMembers?: string;
}

/** Quorate's own login, from the entries of the password Secret. */
export const ownLoginIn = (entries: Data): OwnLogin => ({
  password: entries['members'] ?? entries['password'],
  otherPassword: entries[membersKeys.next] ?? entries[membersKeys.previous] ?? entries[membersKeys.former],
});

export const ownLoginOf = (passwords: Passwords | undefined): OwnLogin => ({
  password: passwords?.members ?? passwords?.password,
  otherPassword: passwords?.otherMembers,
});

export const dataOf = (entries: Data): Data =>
  Object.fromEntries(
    Object.entries(entries).map(([name, value]) => [name, Buffer.from(value).toString('base64')]),
  );

/**
 * The version of the Secret's passwords. With an unguessable members' password it depends on the values only, so the
 * Secret can change owners.
 */
export function versionOf(secret: KubeObject | undefined): string {
  const { members, ...values } = entriesOf(secret);
  if (members === undefined) return secret?.metadata.resourceVersion ?? '';
  return passwordVersion(sortedJson(values), members);
}

/** Identifies a password without revealing it. `secret` keys the digest. */
export const passwordVersion = (password: string, secret: string): string =>
  createHmac('sha256', secret).update(password).digest('hex').slice(0, 12);

/** The container's variables with the second password that members accept during a rotation. At most one is set. */
export const rotationVariables = (cluster: string): object[] =>
  (['next', 'previous'] as const).map((which) => ({
    name: `${which.toUpperCase()}_MEMBERS_PASSWORD`,
    valueFrom: {
      secretKeyRef: { name: passwordSecretName(cluster), key: membersKeys[which], optional: true },
    },
  }));

/** The container's variables for members whose clients may need no password, see `withClientPassword`. */
export const passwordVariables = (cluster: string, { password }: Template): object[] => [
  {
    name: 'QUORATE_PASSWORD',
    valueFrom: { secretKeyRef: { name: passwordSecretName(cluster), key: 'password' } },
  },
  {
    name: 'MEMBERS_PASSWORD',
    valueFrom: { secretKeyRef: { name: passwordSecretName(cluster), key: 'members', optional: true } },
  },
  ...(password?.members === true ? [{ name: 'REQUIRES_PASSWORD', value: 'yes' }] : []),
];

/** The password's facts and, separately, its values. `null` if the cluster has none. */
export async function readPassword(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
): Promise<
  {
    fact: Answer<PasswordFact | null>;
    passwords?: Passwords;
    /** Those of the copy, while the Secret is missing. Without a login, serving members would be reported as down. */
    copied?: Passwords;
  } & Pick<Facts, 'missingSecret' | 'passwordCopy'>
> {
  const spec = rules.resource.spec.safeParse(resource?.['spec']);
  const asked = spec.success ? rules.template(spec.data).password : undefined;
  const read = (name: string) => kube.get(resourceTypes.secret, key.namespace, name, signal);
  try {
    const secret = await read(passwordSecretName(key.name));
    const { ownerReferences: owners = [] } = secret?.metadata ?? {};
    // The Secret of an earlier cluster with this name is about to be deleted, unless a user created it or PVCs retain
    // it.
    const controller = secret && controllerOf(secret);
    const isOwn = controller === undefined || controller.uid === resource?.metadata.uid;
    const entries = entriesOf(isOwn ? secret : undefined);
    const { password, next, previous, members } = entries;
    const isForeign = secret && members === undefined && !isMadeFor(secret, key, resource?.metadata.uid);
    const wanted =
      asked?.secret === undefined
        ? undefined
        : entriesOf(await read(asked.secret))[asked.secretKey ?? 'password'];
    const missing = asked?.secret !== undefined && wanted === undefined && { missingSecret: asked.secret };
    const mayHaveCopy = resource && (secret || parseRollout(resource.metadata)?.hasPassword);
    const copy = mayHaveCopy ? await read(passwordCopyName(key.name)) : undefined;
    const isOwnCopy = copy !== undefined && controllerOf(copy)?.uid === resource?.metadata.uid;
    if (!secret || password === undefined || (isForeign && spec.success && !asked))
      return {
        fact: { ok: true, value: null },
        ...missing,
        ...(!secret && isOwnCopy && { passwordCopy: 'alone', copied: passwordsIn(copy) }),
      };
    const isCopyDue =
      !isForeign && (!copy || (isOwnCopy && !isDeepStrictEqual(copy['data'], secret['data'])));
    const { rotation, rotated } = rotationsIn(resource);
    const isGenerated =
      asked !== undefined && asked.secret === undefined && asked.members !== 'only' && !isForeign;
    const isRotationDue =
      isGenerated && rotation?.replaces.includes('passwords') && hasMissed(secret, rotated);
    const otherMembers = (['next', 'previous'] as const).find((which) => membersKeys[which] in entries);
    const wasRotated = membersKeys.previous in entries || membersKeys.former in entries;
    const fact: PasswordFact = {
      version: versionOf(secret),
      ...(members !== undefined && {
        keptFor: owners.filter(({ controller: isResource }) => !isResource).map(({ uid }) => uid),
      }),
      other: next !== undefined ? 'next' : previous !== undefined ? 'previous' : null,
      ...(otherMembers && { otherMembers }),
      ...(wasRotated && members !== undefined && { membersVersion: passwordVersion('members', members) }),
      ...(asked?.secret !== undefined && { isGiven: true }),
      ...(password === '' && { isEmpty: true }),
      ...(isForeign && { isForeign }),
      isOutdated: (wanted !== undefined && wanted !== password) || isRotationDue === true,
    };
    return {
      fact: { ok: true, value: fact },
      ...missing,
      ...(isCopyDue && { passwordCopy: 'outdated' }),
      passwords: passwordsIn(secret),
    };
  } catch (error) {
    const { code, message } = describeError(error);
    return { fact: { ok: false, code, error: message } };
  }
}

function passwordsIn(secret: KubeObject): Passwords {
  const { password = '', next, previous, members } = entriesOf(secret);
  const other = next ?? previous;
  const { otherPassword: otherMembers } = ownLoginIn(entriesOf(secret));
  return {
    password,
    ...(other !== undefined && { other }),
    ...(members !== undefined && { members }),
    ...(otherMembers !== undefined && { otherMembers }),
  };
}
