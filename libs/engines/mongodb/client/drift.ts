import { type DriftCheck, refusesPassword } from '../../../sdk/internal/engine.ts';
import { oplogPath, oplogSizeIn, settingsIn } from '../config.ts';
import { isMongoError } from '../errors.ts';
import { app } from './accounts.ts';
import { differsFromRecord } from './auth-source.ts';
import { type Ask, isFsyncLocked } from './backup-lock.ts';
import { kill } from './operations.ts';
import { oplogDifference, resizeOplog } from './oplog-size.ts';
import { revokedOperations } from './revocation.ts';

/** The options of `operationProfiling` that the command `profile` changes for the whole server, and its names for them. */
const profiling = { slowOpThresholdMs: 'slowms', slowOpSampleRate: 'sampleRate' };

/** The settings that can change at runtime: their names in commands, and their values. */
function changeable(config: string): { path: string; name: string; value: unknown; command: object }[] {
  const { setParameter = {}, operationProfiling = {} } = settingsIn(config) as Record<
    string,
    Record<string, unknown>
  >;
  return [
    ...Object.entries(setParameter).map(([name, value]) => ({
      path: `setParameter.${name}`,
      name,
      value,
      command: { setParameter: 1 },
    })),
    ...Object.entries(profiling).map(([option, name]) => ({
      path: `operationProfiling.${option}`,
      name,
      value: operationProfiling[option],
      command: { profile: -1 },
    })),
  ].filter(({ value }) => ['number', 'boolean'].includes(typeof value));
}

export const driftCheck = (
  ip: string,
  ask: Ask,
  logsIn: (name: string, password: string, authSource?: string) => Promise<boolean>,
): DriftCheck => ({
  respells: true,
  async find({ config, password }) {
    const { ismaster: isPrimary } = await ask({ isMaster: 1 });
    if (await isFsyncLocked(ask)) return {};
    const wanted = changeable(config);
    const names = Object.fromEntries(wanted.map(({ name }) => [name, 1]));
    const running = {
      ...(await ask({ getParameter: 1, quiet: 1, ...names })),
      ...(await ask({ profile: -1 })),
    };
    const differing = wanted.filter(
      ({ name, value }) => name in running && Number(running[name]) !== Number(value),
    );
    const { users = [] } = isPrimary ? await ask({ usersInfo: app, showCredentials: true }, app) : {};
    const oplog = await oplogDifference(ask, oplogSizeIn(config));
    const revokedUsers = [...new Set((await revokedOperations(ask)).map(({ user }) => user))].sort();
    return {
      ...(revokedUsers.length > 0 && { revokedUsers }),
      settings: {
        ...Object.fromEntries(differing.map(({ path, name }) => [path, String(running[name])])),
        ...(oplog && { [oplogPath]: `${oplog.has} for ${oplog.wanted}` }),
      },
      ...(await refusesPassword(ip, [users[0]?.credentials, password], (given) => logsIn(app, given))),
    };
  },
  async endRevokedSessions(users) {
    if (!(await isFsyncLocked(ask))) await kill(ask, await revokedOperations(ask, users));
  },
  async checkUser(name, password) {
    const { ismaster: isPrimary } = await ask({ isMaster: 1 });
    const { users = [] } = isPrimary ? await ask({ usersInfo: name, showCredentials: true }, app) : {};
    const [record] = users;
    const { authSource = app } = record?.customData ?? {};
    const [account] =
      authSource === app
        ? users
        : (await ask({ usersInfo: name, showCredentials: true }, authSource))['users'];
    // Quorate then applies the user again, with its rights.
    if (authSource !== app && differsFromRecord(account, record)) return { password: true };
    return refusesPassword(`${ip} ${name}`, [account?.credentials, password], (given) =>
      logsIn(name, given, authSource),
    );
  },
  async correct({ settings = [], password: isRefused }, { config, password }) {
    for (const { name, value, command } of changeable(config).filter(({ path }) => settings.includes(path)))
      await ask({ ...command, [name]: value }).catch((error: unknown) => {
        // It is read only at startup, so nobody has changed it.
        if (!isMongoError(error, 'MONGODB_REFUSED')) throw error;
      });
    if (settings.includes(oplogPath)) await resizeOplog(ask, oplogSizeIn(config));
    if (isRefused && password) await ask({ updateUser: app, pwd: password }, app);
  },
});
