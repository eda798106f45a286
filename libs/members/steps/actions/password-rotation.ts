import { type KubeObject, resourceTypes } from '../../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../../reconciler/contract.ts';
import { dataOf, membersKeys, passwordSecretName } from '../../auth/password.ts';
import { hasMissed, stampFor } from '../../auth/rotation-stamp.ts';
import { isMadeFor } from '../../objects/owned.ts';
import { type Data, entriesOf } from '../../objects/secret.ts';
import type { RotationStage } from '../../state/rotation.ts';
import { userPassword } from './generated-password.ts';
import { metricsPassword, randomPassword } from './password.ts';

/** What a stage of rotation/plan.ts does to the Secrets with passwords. It may be repeated after an interruption. */

export interface RotatePasswords {
  stage: RotationStage;
  replacesMembers: boolean;
  /** The generated passwords of `spec.users`. */
  clients?: { atMs: number; keepsPrevious: boolean; users: { secret: string; secretKey: string }[] };
  /** The Secret of the exporter's user. */
  metricsSecret: string | null;
}

/** `null` removes an entry. */
type Change = Record<string, string | null>;

function changeOfMembers(stage: RotationStage, entries: Data): Change {
  const { next, previous, former } = membersKeys;
  // If clients need no password, the only one is the members'.
  const current = 'members' in entries ? 'members' : 'password';
  const { [current]: present = '', [next]: coming, [previous]: leaving } = entries;
  if (stage === 'Trusting') return (coming ?? leaving) ? {} : dataOf({ [next]: randomPassword() });
  if (stage === 'Switching')
    return coming ? { ...dataOf({ [current]: coming, [previous]: present }), [next]: null } : {};
  return leaving ? { ...dataOf({ [former]: leaving }), [previous]: null } : {};
}

export async function rotatePasswords(
  { stage, replacesMembers, clients, metricsSecret }: RotatePasswords,
  { key, kube, resource, signal }: ActContext,
): Promise<StepOutcome> {
  const read = (name: string) => kube.get(resourceTypes.secret, key.namespace, name, signal);
  async function write({ metadata }: KubeObject, data: Change, annotations: Data = {}): Promise<void> {
    if (Object.keys(data).length === 0) return;
    const { name, uid, resourceVersion } = metadata;
    const patch = { metadata: { uid, resourceVersion, annotations }, data };
    await kube.patch(resourceTypes.secret, key.namespace, name, patch, signal);
  }
  /** One that is missing gets a new password anyway. */
  async function readOwn(name: string): Promise<KubeObject | undefined> {
    const secret = await read(name);
    return secret && isMadeFor(secret, key, resource?.metadata.uid) ? secret : undefined;
  }

  const ofCluster = await read(passwordSecretName(key.name));
  if (!ofCluster) return { outcome: 'moved', detail: 'the password Secret is gone' };

  for (const { secret: name, secretKey } of clients?.users ?? []) {
    const secret = await readOwn(name);
    const { [secretKey]: present, previous } = entriesOf(secret);
    if (!secret || !clients || present === undefined) continue;
    if (stage === 'Trusting' && hasMissed(secret, clients)) {
      const data = dataOf({
        [secretKey]: userPassword(),
        ...(clients.keepsPrevious && { previous: present }),
      });
      await write(secret, { previous: null, ...data }, stampFor(clients.atMs));
    }
    if (stage === 'Dropping' && previous !== undefined) await write(secret, { previous: null });
  }

  // An exporter reads its password at its start, so that changes just before the last restarts.
  const ofMetrics = stage === 'Dropping' && metricsSecret !== null ? await readOwn(metricsSecret) : undefined;
  if (ofMetrics) await write(ofMetrics, dataOf({ password: metricsPassword(entriesOf(ofCluster)) }));

  if (replacesMembers) await write(ofCluster, changeOfMembers(stage, entriesOf(ofCluster)));
  return { outcome: 'done' };
}
