import {
  compareMinors,
  messageOf,
  minorOf,
  type SourceCheck,
  type SourceLink,
  sizeText,
} from '../../../sdk/internal/plan.ts';
import { adoptionProblems } from '../adoption/check.ts';
import { isRedisError } from '../errors.ts';
import { fieldOf, isInCluster } from '../facts.ts';
import { modulesIn, persistentKeysIn } from './info.ts';
import { atSource, type Session, sourceServer } from './sessions.ts';
import { type SourceSettings, sourceSettings } from './settings.ts';

/** What prevents a copy of the source, and what it leaves out. It changes nothing, and starts no snapshot. */

/** Those of the official image, from Redis 8 on. */
const bundledModules = ['bf', 'search', 'timeseries', 'ReJSON', 'vectorset'];

/** Valkey 9 lists its script engine as a module. */
const builtInModules = ['lua'];

const isRefusal = (error: unknown): boolean =>
  isRedisError(error, 'REDIS_REFUSED') || isRedisError(error, 'REDIS_LOGIN_REFUSED');

/** For `catch`: the command is optional. */
export function ifAllowed(error: unknown): undefined {
  if (!isRefusal(error)) throw error;
  return undefined;
}

export function checkSource(link: SourceLink): Promise<SourceCheck> {
  const check = async (source: Session): Promise<SourceCheck> => {
    const info = await source.call<string>('INFO', 'all');
    const modules = (await source.call<string>('INFO', 'modules').catch(ifAllowed)) ?? '';
    const problems = [
      ...infoProblems(`${info}\n${modules}`, link, sourceSettings.parse(link.settings)),
      ...(await replicationProblems(source, link)),
    ];
    const users = (await source.call<string[]>('ACL', 'USERS').catch(ifAllowed)) ?? [];
    const others = users.filter((name) => name !== 'default');
    const names = others.join(', ');
    if (link.adoption) problems.push(...(await adoptionProblems(source, link, others)));
    const skipped = [
      ...(link.adoption
        ? []
        : [`ACL users and passwords${names && ` (${names})`}: set spec.password and spec.users`]),
      `server settings${link.adoption ? ' that spec.config lacks' : ''}, and scripts that were loaded with SCRIPT LOAD`,
    ];
    return { problems, skipped };
  };
  return atSource(link, check).catch((error: unknown) => {
    if (!isRefusal(error)) throw error;
    const problem = isRedisError(error, 'REDIS_LOGIN_REFUSED')
      ? "the source refuses the login, INFO or COMMAND: correct the Secret of spec.source.secret, or its user's ACL"
      : messageOf(error);
    return { problems: [problem], skipped: [] };
  });
}

/** A server loads the snapshots of its own and of earlier versions. Valkey forked from Redis 7.2, see pod/start.sh. */
function versionProblem(info: string, own: string, isValkey: boolean): string | undefined {
  const [ofRedis = '0', ofValkey] = [fieldOf(info, 'redis_version'), fieldOf(info, 'valkey_version')];
  if (compareMinors(ofRedis, '4.0') < 0) return `the source runs ${ofRedis}: upgrade it to 4.0 or later`;
  if (isValkey && ofValkey === undefined)
    return compareMinors(ofRedis, '7.2') <= 0 || compareMinors(own, '9.0') >= 0
      ? undefined
      : `Valkey cannot load the snapshot of Redis ${ofRedis}: set spec.version to 9.0 or later`;
  if (!isValkey && compareMinors(ofValkey ?? '0', '9.0') >= 0)
    return `Redis cannot load the snapshot of Valkey ${ofValkey}: set spec.image to Valkey`;
  const version = (isValkey && ofValkey) || ofRedis;
  return compareMinors(version, own) > 0
    ? `the source runs ${version}, and a replica cannot be older: set spec.version to ${minorOf(version)} or later`
    : undefined;
}

export function infoProblems(
  info: string,
  { version, roomBytes }: Pick<SourceLink, 'version' | 'roomBytes'>,
  { isValkey, databases, maxMemoryBytes, hasOwnModules }: SourceSettings,
): string[] {
  if (isInCluster(info)) return ['the source is a Redis Cluster: only a single primary can be followed'];
  if (fieldOf(info, 'role') !== 'master')
    return ['the source is no primary: name its primary in spec.source.host'];
  const known = [
    ...builtInModules,
    ...(!isValkey && compareMinors(version, '8.0') >= 0 ? bundledModules : []),
  ];
  const unknown = hasOwnModules ? [] : [...new Set(modulesIn(info))].filter((name) => !known.includes(name));
  const highest = Math.max(0, ...persistentKeysIn(info).keys());
  const bytes = Number(fieldOf(info, 'used_memory_dataset') ?? fieldOf(info, 'used_memory'));
  return [
    versionProblem(info, version, isValkey),
    unknown.length > 0 &&
      `the members lack the modules ${unknown.join(', ')}: set spec.image to one that has them`,
    highest >= databases &&
      `the source uses database ${highest}: set spec.config.databases to ${highest + 1} or more`,
    maxMemoryBytes > 0 &&
      bytes > maxMemoryBytes &&
      `the data takes ${sizeText(bytes)}, and maxmemory is ${sizeText(maxMemoryBytes)}: raise it, or the memory limit`,
    // A member stores the snapshot, and then writes its AOF.
    2 * bytes > (roomBytes ?? Number.POSITIVE_INFINITY) &&
      `the data needs a volume of ${sizeText(2 * bytes)}: raise spec.storage.size`,
  ].filter((problem) => typeof problem === 'string');
}

async function replicationProblems({ call }: Session, link: SourceLink): Promise<string[]> {
  const { username = 'default' } = sourceServer(link);
  const [psync] = await call<unknown[]>('COMMAND', 'INFO', 'psync');
  // It only describes this connection.
  const announced = await call('REPLCONF', 'capa', 'psync2').catch(ifAllowed);
  const permitted = (await call('ACL', 'DRYRUN', username, 'PSYNC', '?', '-1').catch(ifAllowed)) ?? 'OK';
  return psync && announced === 'OK' && permitted === 'OK'
    ? []
    : [
        `the source does not let ${username} replicate: allow the commands PSYNC and REPLCONF. Most managed services disable them`,
      ];
}
