import { createHmac } from 'node:crypto';
import { describeError } from '../../errors/catalogue.ts';
import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { Answer, ObserveContext } from '../../reconciler/contract.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import { isMadeFor } from '../objects/owned.ts';
import type { Rules } from '../rules.ts';

/**
 * The password of a cluster, for its clients and between its members. It is in a Secret of the cluster's own, from which
 * members have it when they start. While it is changed, that holds two, and members take both. Plans know only of which
 * version the Secret is; its values are read by who speaks to members.
 */

export const passwordSecretName = (cluster: string): string => `${cluster}-password`;

/** How the line of a member's settings begins that says which version of its password it has. */
export const passwordLine = '# password ';

/** Of a database that is told its password in another way. */
export const withoutPassword = (text: string): string =>
  text.replace(RegExp(`^${passwordLine}.*\n`, 'm'), '');

export interface PasswordFact {
  version: string;
  /** Where members have one of their own, which is on their volumes, too: the claims that the Secret lives as long as, by uid. */
  keptFor?: string[];
  /** Members take a second one as well: the one to come, or the one of before. */
  other: 'next' | 'previous' | null;
  /** The spec names a Secret that has it. */
  isGiven?: true;
  /** Nothing shows that Quorate has made it, so it is never written. */
  isForeign?: true;
  /** That Secret has another one. */
  isOutdated: boolean;
}

/** The values themselves: never part of a fact, a plan or a message. */
export interface Passwords {
  password: string;
  other?: string;
  /** With which members and Quorate come to members, where that is another one than clients have. */
  members?: string;
}

type Data = Record<string, string>;

/** The entries of a Secret, as text. */
export const entriesOf = (secret: KubeObject | undefined): Data =>
  Object.fromEntries(
    Object.entries((secret?.['data'] ?? {}) as Data).map(([name, value]) => [
      name,
      Buffer.from(value, 'base64').toString(),
    ]),
  );

export const dataOf = (entries: Data): Data =>
  Object.fromEntries(
    Object.entries(entries).map(([name, value]) => [name, Buffer.from(value).toString('base64')]),
  );

/**
 * Which version of its passwords the Secret has. Where members have one, which nobody can guess, it names the values alone: the
 * Secret may change its owners.
 */
export function versionOf(secret: KubeObject | undefined): string {
  const { members, ...values } = entriesOf(secret);
  if (members === undefined) return secret?.metadata.resourceVersion ?? '';
  return createHmac('sha256', members).update(sortedJson(values)).digest('hex').slice(0, 12);
}

/** What is known of the password, and apart from that its values. `null`: the cluster has none. */
export async function readPassword(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
): Promise<{ fact: Answer<PasswordFact | null>; passwords?: Passwords; missingSecret?: string }> {
  const spec = rules.resource.spec.safeParse(resource?.['spec']);
  const asked = spec.success ? rules.template(spec.data).password : undefined;
  const read = (name: string) => kube.get(resourceTypes.secret, key.namespace, name, signal);
  try {
    const secret = await read(passwordSecretName(key.name));
    const { ownerReferences: owners = [] } = secret?.metadata ?? {};
    // That of an earlier cluster of this name is about to go; one that a person has made stays, and one that its claims keep.
    const controller = secret && controllerOf(secret);
    const isOwn = controller === undefined || controller.uid === resource?.metadata.uid;
    const { password, next, previous, members } = entriesOf(isOwn ? secret : undefined);
    const isForeign = secret && members === undefined && !isMadeFor(secret, key, resource?.metadata.uid);
    const wanted = asked?.secret === undefined ? undefined : entriesOf(await read(asked.secret))['password'];
    const missing = asked?.secret !== undefined && wanted === undefined && { missingSecret: asked.secret };
    if (!secret || password === undefined || (isForeign && spec.success && !asked))
      return { fact: { ok: true, value: null }, ...missing };
    const other = next ?? previous;
    const fact: PasswordFact = {
      version: versionOf(secret),
      ...(members !== undefined && {
        keptFor: owners.filter(({ controller: isResource }) => !isResource).map(({ uid }) => uid),
      }),
      other: next !== undefined ? 'next' : previous !== undefined ? 'previous' : null,
      ...(asked?.secret !== undefined && { isGiven: true }),
      ...(isForeign && { isForeign }),
      isOutdated: wanted !== undefined && wanted !== password,
    };
    return {
      fact: { ok: true, value: fact },
      ...missing,
      passwords: {
        password,
        ...(other !== undefined && { other }),
        ...(members !== undefined && { members }),
      },
    };
  } catch (error) {
    const { code, message } = describeError(error);
    return { fact: { ok: false, code, error: message } };
  }
}
