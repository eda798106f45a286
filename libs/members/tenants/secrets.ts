import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import {
  apiVersionOf,
  controllerOf,
  type KubeObject,
  labels,
  refersTo,
  resourceTypes,
} from '../../kube/object.ts';
import type { ActContext, ObserveContext, StepAction, StepOutcome } from '../../reconciler/contract.ts';
import { type Address, bindingEntries, changedAtAnnotation } from '../auth/binding.ts';
import { dataOf } from '../auth/password.ts';
import { hasMissed, stampFor } from '../auth/rotation-stamp.ts';
import { type Login, type PasswordSource, readPasswordFrom } from '../auth/user-password.ts';
import type { Origin, SecretsFact } from '../facts/tenants.ts';
import { entriesOf } from '../objects/secret.ts';
import type { Rules } from '../rules.ts';
import type { LastRotation } from '../state/rotation.ts';
import type { CertificateFiles } from '../state/tls.ts';
import { clientPairOf } from '../tls/client-certificate.ts';
import { bindingSecretOf, passwordSecretOf } from './access.ts';
import { lacksConsent } from './borrowing.ts';
import { typeOf } from './resources.ts';

/**
 * A User's two Secrets, in its own namespace. A new password goes into `<name>-password` first, then into the database, and
 * only then into `<name>-binding`. So applications never read one that does not work yet.
 */

/** On the password Secret: the `spec.rotation` that it was generated for. */
export const rotationAnnotation = 'quorate.io/rotation';

/** On the binding: the first database that the User has owned. Resources that are applied again have another order. */
const databaseAnnotation = 'quorate.io/database';

type Reading = Pick<ObserveContext, 'kube' | 'signal'>;

/** A restore of the namespace changes uids, and may drop the owner. */
function isOf({ name }: Origin, secret: KubeObject): boolean {
  const owner = controllerOf(secret);
  return owner
    ? refersTo(owner, typeOf('User'), name)
    : secret.metadata.annotations?.[userAnnotation] === name;
}

export const userAnnotation = 'quorate.io/user';

/** A team can edit its Secrets. What the database might refuse counts as damaged. */
const isUsable = (text: string | undefined): text is string => /^[\w-]{24,128}$/.test(text ?? '');

function loginIn(origin: Origin, secret: KubeObject | undefined): Login | undefined {
  const { password, previous } = entriesOf(secret && isOf(origin, secret) ? secret : undefined);
  return isUsable(password) ? { password, ...(isUsable(previous) && { previous }) } : undefined;
}

const read = ({ kube, signal }: Reading, { namespace }: Origin, name: string) =>
  kube.get(resourceTypes.secret, namespace, name, signal);

/** Of a User that names its password. A string is why there is none. */
async function readGiven(
  context: Reading,
  origin: Origin,
  from: PasswordSource,
): Promise<Login | 'missing' | 'withheld'> {
  // With an empty password, a database may let everybody in.
  const password = await readPasswordFrom(context, origin.namespace, from);
  if (!password) return 'missing';
  if (from.secret === undefined || !(await lacksConsent(context, origin.namespace, from.secret)))
    return { password };
  // A User whose binding has that password already learns nothing, and keeps working.
  const bound = entriesOf(await read(context, origin, bindingSecretOf(origin.name)))['password'];
  return bound === password ? { password } : 'withheld';
}

export async function readLogin(
  context: Reading,
  origin: Origin,
  from?: PasswordSource,
): Promise<Login | undefined> {
  if (!from) return loginIn(origin, await read(context, origin, passwordSecretOf(origin.name)));
  const given = await readGiven(context, origin, from);
  return typeof given === 'string' ? undefined : given;
}

/** Whether the password was generated for the User's own rotation, and for the last one of its cluster. */
const isFor = (
  secret: KubeObject | undefined,
  { rotation, rotated }: Omit<GeneratePassword, 'origin'>,
): boolean =>
  (secret?.metadata.annotations?.[rotationAnnotation] ?? '') === rotation && !hasMissed(secret, rotated);

/** `entriesFor`: the binding's content for a password and a preferred database. */
export async function readSecrets(
  context: Reading,
  { origin, rotation, rotated, from }: GeneratePassword & { from?: PasswordSource | undefined },
  entriesFor: (password: string, database: string | undefined) => Promise<Record<string, string>>,
): Promise<{ fact: SecretsFact; login: Login | undefined }> {
  const [secret, binding] = await Promise.all([
    from ? undefined : read(context, origin, passwordSecretOf(origin.name)),
    read(context, origin, bindingSecretOf(origin.name)),
  ]);
  const given = from ? await readGiven(context, origin, from) : loginIn(origin, secret);
  const login = typeof given === 'string' ? undefined : given;
  const database = binding?.metadata.annotations?.[databaseAnnotation] ?? entriesOf(binding)['database'];
  const isOwned = (some: KubeObject | undefined) => some && controllerOf(some)?.uid === origin.uid;
  const isFresh = login && isOwned(secret) && isFor(secret, { rotation, rotated });
  const isBound =
    login &&
    isOwned(binding) &&
    isDeepStrictEqual(entriesOf(binding), await entriesFor(login.password, database));
  const rotatedAtMs = Date.parse(binding?.metadata.annotations?.[changedAtAnnotation] ?? '') || 0;
  const generated = secret && !isOf(origin, secret) ? 'foreign' : isFresh ? 'current' : 'stale';
  const fact: SecretsFact = {
    password: !from ? generated : typeof given === 'string' ? given : 'current',
    ...(!isBound && database !== undefined && { database }),
    binding: binding && !isOf(origin, binding) ? 'foreign' : isBound ? 'current' : 'outdated',
    ...(isBound && login.previous !== undefined && { rotatedAtMs }),
  };
  return { fact, login };
}

interface Content {
  name: string;
  type?: string;
  annotations: Record<string, string>;
  entries: Record<string, string>;
}

/** Creates the Secret, or replaces the content of the one that was read. */
async function write(
  { kube, signal }: ActContext,
  origin: Origin,
  present: KubeObject | undefined,
  { name, type, annotations, entries }: Content,
): Promise<StepOutcome> {
  if (present && !isOf(origin, present))
    return { outcome: 'nothing', detail: 'it does not belong to the User' };
  const { kind, namespace, uid } = origin;
  const metadata = {
    labels: { [labels.managedBy]: labels.managedByValue },
    annotations: { ...annotations, [userAnnotation]: origin.name },
    ownerReferences: [
      { apiVersion: apiVersionOf(typeOf(kind)), kind, name: origin.name, uid, controller: true },
    ],
  };
  const data = dataOf(entries);
  if (present) {
    const gone = Object.fromEntries(Object.keys(entriesOf(present)).map((entry) => [entry, null]));
    const { resourceVersion } = present.metadata;
    const patch = { metadata: { ...metadata, resourceVersion }, data: { ...gone, ...data } };
    await kube.patch(resourceTypes.secret, namespace, name, patch, signal);
  } else {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { namespace, name, ...metadata }, data };
    await kube.create(resourceTypes.secret, { ...secret, ...(type && { type }) }, signal);
  }
  return { outcome: 'done' };
}

export interface GeneratePassword {
  origin: Origin;
  rotation: string;
  rotated?: LastRotation | undefined;
}

/** The previous password is the one in the binding, so it survives a rotation that follows another at once. */
export async function generateUserPassword(
  { origin, rotation, rotated }: GeneratePassword,
  context: ActContext,
): Promise<StepOutcome> {
  const name = passwordSecretOf(origin.name);
  const present = await read(context, origin, name);
  const isSameRotation = isFor(present, { rotation, rotated });
  const endsAtOnce = rotated?.isImmediate && hasMissed(present, rotated);
  const { password: previous } =
    loginIn(origin, await read(context, origin, bindingSecretOf(origin.name))) ?? {};
  const login = (isSameRotation && loginIn(origin, present)) || {
    password: randomBytes(24).toString('hex'),
    ...(previous !== undefined && !endsAtOnce && { previous }),
  };
  return write(context, origin, present, {
    name,
    annotations: { [rotationAnnotation]: rotation, ...stampFor(rotated?.atMs) },
    entries: { ...login },
  });
}

export async function expireUserPassword(
  { origin }: { origin: Origin },
  context: ActContext,
): Promise<StepOutcome> {
  const name = passwordSecretOf(origin.name);
  const present = await read(context, origin, name);
  const { password } = loginIn(origin, present) ?? {};
  const bound = loginIn(origin, await read(context, origin, bindingSecretOf(origin.name)));
  if (password === undefined || password !== bound?.password)
    return { outcome: 'nothing', detail: 'the binding does not have the new password' };
  return write(context, origin, present, { name, annotations: {}, entries: { password } });
}

export interface BindUser {
  origin: Origin;
  address: Address;
  from?: PasswordSource;
  /** The address has a database that the User owns. */
  isOwner?: true;
  /** Where to find the CA certificate, if clients use TLS. */
  authority: CertificateFiles | null;
  nowMs: number;
}

export const bindUser =
  (rules: Rules): StepAction<BindUser> =>
  async ({ origin, address, from, isOwner, authority: files, nowMs }, context) => {
    const { key, kube, signal } = context;
    const login = await readLogin(context, origin, from);
    const certificate = files && (await kube.get(resourceTypes.secret, key.namespace, files.secret, signal));
    const authority = files ? entriesOf(certificate ?? undefined)[files.authority] : undefined;
    if (!login || (files && authority === undefined))
      return { outcome: 'nothing', detail: 'its password or the CA certificate is gone' };
    const name = bindingSecretOf(origin.name);
    const pair = await clientPairOf(context, { address, authority, binding: { ...origin, name } }, true);
    const present = await read(context, origin, name);
    const database = present?.metadata.annotations?.[databaseAnnotation] ?? (isOwner && address.database);
    return write(context, origin, present, {
      ...{ name, type: `servicebinding.io/${address.type}` },
      annotations: {
        [changedAtAnnotation]: new Date(nowMs).toISOString(),
        ...(database && { [databaseAnnotation]: database }),
      },
      entries: bindingEntries(address, { password: login.password, authority, pair }, rules.binding),
    });
  };
