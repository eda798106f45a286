import { createHmac, randomBytes } from 'node:crypto';
import { isError } from '../../../errors/catalogue.ts';
import { controllerOf, type ObjectMeta, type OwnerReference, resourceTypes } from '../../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../../reconciler/contract.ts';
import { dataOf, passwordSecretName } from '../../auth/password.ts';
import { stampFor } from '../../auth/rotation-stamp.ts';
import { type Data, entriesOf } from '../../objects/secret.ts';
import { createObject, patchSeen } from './objects.ts';

export interface SetPassword {
  /** Of the Secret that is made. */
  metadata: ObjectMeta;
  /** The source Secret. If there is none, a password is generated. */
  from: string | null;
  secretKey?: string;
  /** Members get a separate password. */
  hasMembers?: true;
  /** The database has one password for each user, so the new one replaces the old one in one stage. */
  isDirect?: true;
  /** The time of the cluster's last rotation, which a new password has followed. */
  rotatedAtMs?: number;
}

/** Makes the Secret of a cluster's password. */
export async function createPassword(args: SetPassword, context: ActContext): Promise<StepOutcome> {
  const password = await wantedOf(args, context);
  if (password === undefined) return missing(args);
  const data = dataOf({ password, ...(args.hasMembers && { members: randomPassword() }) });
  const object = { apiVersion: 'v1', kind: 'Secret', metadata: args.metadata, data };
  return createObject({ type: 'secret', object }, context);
}

export interface CreateMetricsPassword {
  metadata: ObjectMeta;
}

/** Derived from the members' password if there is one, so that a deleted Secret returns as running exporters know it. */
export const metricsPassword = ({ members = randomPassword() }: Data): string =>
  createHmac('sha256', members).update('the metrics exporter').digest('hex').slice(0, 32);

export async function createMetricsPassword(
  { metadata }: CreateMetricsPassword,
  context: ActContext,
): Promise<StepOutcome> {
  const { key, kube, signal } = context;
  const own = await kube.get(resourceTypes.secret, key.namespace, passwordSecretName(key.name), signal);
  const password = metricsPassword(entriesOf(own));
  const object = { apiVersion: 'v1', kind: 'Secret', metadata, data: dataOf({ password }) };
  return createObject({ type: 'secret', object }, context);
}

/**
 * One stage of a rotation: members also accept the new password, then it becomes current, then the old one is revoked.
 * All members apply the Secret between stages.
 */
export async function changePassword(args: SetPassword, context: ActContext): Promise<StepOutcome> {
  const { key, kube, signal } = context;
  const { name } = args.metadata;
  const secret = await kube.get(resourceTypes.secret, key.namespace, name, signal);
  const { password = '', next, previous, members = password } = entriesOf(secret);
  const wanted = await wantedOf(args, context);
  if (!secret || (wanted === undefined && !next && !previous)) return missing(args);
  const staged = next
    ? { ...dataOf({ password: next, previous: password }), next: null }
    : previous
      ? { previous: null }
      : dataOf({ next: wanted ?? '' });
  // An empty password cannot be kept as a second one. The members do not depend on it.
  const isFirst = password === '' && args.hasMembers && !next && !previous;
  // A password that only the members had stays theirs.
  const data = args.isDirect || isFirst ? dataOf({ password: wanted ?? password, members }) : staged;
  const { uid, resourceVersion } = secret.metadata;
  try {
    const hasNew = args.isDirect || (!next && !previous);
    const annotations = stampFor(hasNew ? args.rotatedAtMs : undefined);
    const patch = { metadata: { uid, resourceVersion, annotations }, data };
    await kube.patch(resourceTypes.secret, key.namespace, name, patch, signal);
    return { outcome: 'done', object: { kind: 'Secret', name, uid: uid ?? '' } };
  } catch (error) {
    if (isError(error, 'KUBE_CONFLICT')) return { outcome: 'moved', detail: 'it has changed meanwhile' };
    throw error;
  }
}

export interface KeepPassword {
  /** Of the Secret, as it is to be. */
  name: string;
  ownerReferences: OwnerReference[];
}

/** Retains the Secret as long as these PVCs, whose data it unlocks. */
export function keepPassword(args: KeepPassword, context: ActContext): Promise<StepOutcome> {
  const { name, ownerReferences } = args;
  return patchSeen('secret', name, { metadata: { ownerReferences } }, context);
}

async function wantedOf(
  { from, secretKey = 'password' }: SetPassword,
  { key, kube, signal }: ActContext,
): Promise<string | undefined> {
  if (from === null) return randomPassword();
  return entriesOf(await kube.get(resourceTypes.secret, key.namespace, from, signal))[secretKey];
}

/** 32 characters, the limit that a database may impose between members. */
export const randomPassword = (): string => randomBytes(16).toString('hex');

const missing = ({ from, secretKey = 'password' }: SetPassword): StepOutcome => ({
  outcome: 'moved',
  detail: `Secret ${from} has no key "${secretKey}" yet`,
});

export interface CopySecret {
  from: string;
  /** Of the copy. */
  metadata: ObjectMeta;
  /** Otherwise an existing Secret of that name stays as it is. */
  mayUpdate: boolean;
}

export async function copySecret(
  { from, metadata, mayUpdate }: CopySecret,
  context: ActContext,
): Promise<StepOutcome> {
  const { key, kube, signal } = context;
  // The copy is read first, so that a stalled worker cannot write older passwords over newer ones.
  const present = await kube.get(resourceTypes.secret, key.namespace, metadata.name, signal);
  const { data } = (await kube.get(resourceTypes.secret, key.namespace, from, signal)) ?? { data: undefined };
  if (!data) return { outcome: 'moved', detail: `Secret ${from} is gone` };
  const object = { apiVersion: 'v1', kind: 'Secret', metadata, data };
  if (!present || !mayUpdate || controllerOf(present)?.uid !== controllerOf(object)?.uid)
    return createObject({ type: 'secret', object }, context);
  const { uid, resourceVersion } = present.metadata;
  const removed = Object.fromEntries(Object.keys(entriesOf(present)).map((entry) => [entry, null]));
  return patchSeen(
    'secret',
    metadata.name,
    { metadata: { uid, resourceVersion }, data: { ...removed, ...data } },
    context,
  );
}
