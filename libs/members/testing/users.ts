import { isDeepStrictEqual } from 'node:util';
import type { MemoryKube } from '../../kube/memory-kube.ts';
import { resourceTypes } from '../../kube/object.ts';
import { dataOf } from '../auth/password.ts';
import type { AccessFact, Database, User } from '../auth/users.ts';
import { key } from './faults.ts';

/** Users in random histories: each has the name of the Secret with its password. */

const names = ['one', 'two'];

interface Asked {
  users?: User[] | undefined;
  databases?: Database[] | undefined;
}

export function usersChanged<Spec extends Asked>(spec: Spec, pick: number): Spec {
  const users = names.slice(0, pick % 3).map((name) => ({ name, secret: name }));
  return { ...spec, users, databases: users.map(({ name }) => ({ name, owner: name })) };
}

export function putSecrets(kube: MemoryKube): void {
  for (const name of names)
    kube.put(resourceTypes.secret, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { namespace: key.namespace, name },
      data: dataOf({ password: `of ${name}` }),
    });
}

/** Exactly these users can log in. */
export const hasUsers = ({ users }: AccessFact, { users: asked = [] }: Asked): boolean =>
  isDeepStrictEqual(Object.keys(users).sort(), asked.map(({ name }) => name).sort());
