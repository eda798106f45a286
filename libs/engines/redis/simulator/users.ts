import type { RedisNode } from '../client/client.ts';
import type { NodeFact } from '../facts.ts';

/** By simulated server. Every start loses them, as in a pod of an earlier release. */
const usersOf = new WeakMap<object, Record<string, string>>();

/** For a server that was observed. */
export const seedUsers = (server: object, users: unknown): void =>
  void (users && usersOf.set(server, users as Record<string, string>));

/** A server's ACL users, and its status with them. */
export const aclCommands = <Server extends object>(
  found: () => Promise<Server>,
  factOf: (server: Server) => NodeFact,
): Pick<RedisNode, 'look' | 'setUser' | 'deleteUser'> => ({
  async look() {
    const server = await found();
    const users = usersOf.get(server);
    return { ...factOf(server), ...(users && { users }) };
  },
  async setUser(name, _password, version) {
    const server = await found();
    usersOf.set(server, { ...usersOf.get(server), [name]: version });
  },
  async deleteUser(name) {
    const server = await found();
    const { [name]: _, ...others } = usersOf.get(server) ?? {};
    usersOf.set(server, others);
  },
});
