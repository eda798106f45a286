import { z } from 'zod';
import { resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { entriesOf } from '../objects/secret.ts';
import { keyName } from '../spec/fields.ts';

/** Where a user's password comes from, if Quorate does not generate it. */

export const passwordSource = z.object({
  secret: z
    .string()
    .min(1)
    .optional()
    .describe(
      "Secret with the user's password. Changing the Secret changes the password in the database. Without it, a password is generated.",
    ),
  secretKey: keyName.optional().describe('The key of the password in that Secret. Defaults to "password".'),
  externalPassword: z
    .boolean()
    .optional()
    .describe(
      'Another tool, such as Vault, sets the password in the database. Quorate manages only the rights, and the binding has no password.',
    ),
});

export const rotation = z
  .string()
  .max(100)
  .optional()
  .describe('Any text, such as a date. Each new value generates a new password.');

export type PasswordSource = z.infer<typeof passwordSource>;

/** Of a User. `undefined` if Quorate generates it. */
export function givenPasswordOf(
  user: PasswordSource & { hasGivenPassword?: true },
): PasswordSource | undefined {
  const { secret, secretKey, externalPassword, hasGivenPassword } = user;
  if (!hasGivenPassword) return undefined;
  return externalPassword ? { externalPassword } : { secret, ...(secretKey !== undefined && { secretKey }) };
}

export const keyOf = ({ secretKey = 'password' }: PasswordSource): string => secretKey;

/** Stands for an external password in its version. It is never set, tried or published. */
const unknownPassword = '(external)';

export interface Login {
  password: string;
  /** The one that applications may still use. */
  previous?: string;
}

/** The text whose version the database stores. */
export const textOf = ({ password, previous }: Login): string =>
  previous === undefined ? password : `${password} ${previous}`;

export async function readPasswordFrom(
  { kube, signal }: Pick<ObserveContext, 'kube' | 'signal'>,
  namespace: string,
  source: PasswordSource,
): Promise<string | undefined> {
  if (source.externalPassword) return unknownPassword;
  const entries = entriesOf(await kube.get(resourceTypes.secret, namespace, source.secret ?? '', signal));
  return Object.hasOwn(entries, keyOf(source)) ? entries[keyOf(source)] : undefined;
}
