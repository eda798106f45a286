import { randomBytes } from 'node:crypto';
import { controllerOf, type ObjectMeta, resourceTypes } from '../../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../../reconciler/contract.ts';
import { dataOf } from '../../auth/password.ts';
import { entriesOf } from '../../objects/secret.ts';
import { createObject } from './objects.ts';

export interface PasswordTarget {
  metadata: ObjectMeta;
  secretKey: string;
}

export const userPassword = (): string => randomBytes(24).toString('hex');

/** Gives the Secret a new password under this key, and removes that of an earlier rotation. */
export async function generatePassword(
  { metadata, secretKey }: PasswordTarget,
  context: ActContext,
): Promise<StepOutcome> {
  const { key, kube, signal } = context;
  const data = dataOf({ [secretKey]: userPassword() });
  const object = { apiVersion: 'v1', kind: 'Secret', metadata, data };
  const present = await kube.get(resourceTypes.secret, key.namespace, metadata.name, signal);
  // `createObject` reports a Secret that belongs to somebody else.
  if (!present || controllerOf(present)?.uid !== controllerOf(object)?.uid)
    return createObject({ type: 'secret', object }, context);
  const keys = Object.keys(entriesOf(present));
  if (keys.includes(secretKey)) return { outcome: 'nothing', detail: 'it has that password already' };
  const patch = {
    metadata: { resourceVersion: present.metadata.resourceVersion },
    data: { ...Object.fromEntries(keys.map((each) => [each, null])), ...data },
  };
  await kube.patch(resourceTypes.secret, key.namespace, metadata.name, patch, signal);
  return { outcome: 'done' };
}
