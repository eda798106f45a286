import {
  compareVersions,
  type Given,
  type Login,
  minorOf,
  type SourceContainer,
  type Survey,
  type Surveying,
} from '../../../sdk/internal/plan.ts';
import { versions } from '../../versions.ts';
import { isRedisError } from '../errors.ts';
import { fieldOf } from '../facts.ts';
import { ifAllowed } from '../source/check.ts';
import { atSource, type Session } from '../source/sessions.ts';
import { surveySentinel } from './survey-sentinel.ts';

/** What `quorate adopt` reads of a server. */

const requirePass = /(?:^|\s|--)requirepass\s+(?:"([^"]*)"|'([^']*)'|(\S+))/m;

/** No password comes first, because a server without one accepts the driver's login with any. */
export async function loginsOf({ words, variable, file }: SourceContainer): Promise<Login[]> {
  /** In a shell's command, or in a configuration file. */
  async function passwordIn(text: string): Promise<Given | undefined> {
    const [, ...found] = requirePass.exec(text) ?? [];
    const value = found.find((each) => each !== undefined);
    const [, name] = /^\$\{?(\w+)\}?$/.exec(value ?? '') ?? [];
    return name ? variable(name) : value === undefined ? undefined : { text: value };
  }
  const argument = words[words.indexOf('--requirepass') + 1];
  const files = await Promise.all((words.join(' ').match(/\/\S+\.conf\b/g) ?? []).map(file));
  const passwords = [
    await variable('REDIS_PASSWORD'),
    await variable('VALKEY_PASSWORD'),
    words.includes('--requirepass') && argument !== undefined ? { text: argument } : undefined,
    ...(await Promise.all([...words, ...files.map((each) => each?.text ?? '')].map(passwordIn))),
  ];
  return [{}, ...passwords.flatMap((password) => (password ? { password } : []))];
}

/** Those that applications rely on, with their defaults. */
const carried = {
  databases: '16',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  'notify-keyspace-events': '',
};

async function configOf({ call }: Session): Promise<Record<string, string>> {
  const config: Record<string, string> = {};
  for (const [name, usual] of Object.entries(carried)) {
    const [, value = usual] = (await call<string[]>('CONFIG', 'GET', name).catch(ifAllowed)) ?? [];
    if (value !== usual) config[name] = value;
  }
  return config;
}

/** The same release, or a later one of the default series. Members need Redis 7. */
function versionFor(running: string): string {
  const { default: usual } = versions.redis;
  const isOlder = compareVersions(running, usual) < 0;
  return compareVersions(running, '7.0') < 0 || (isOlder && minorOf(running) === minorOf(usual))
    ? usual
    : running;
}

export function survey(asked: Surveying): Promise<Survey | undefined> {
  const { login, secretOf, wantsDump } = asked;
  return atSource(asked, async (source): Promise<Survey> => {
    const info = await source.call<string>('INFO', 'all');
    const [ofRedis = '0', ofValkey] = [fieldOf(info, 'redis_version'), fieldOf(info, 'valkey_version')];
    const isDefault = (login.username ?? 'default') === 'default';
    const [config, secret] = [
      await configOf(source),
      isDefault && login.password && secretOf(login.password),
    ];
    const commands = ['flushall', 'flushdb', 'config', 'keys'];
    const known = await source.call<unknown[]>('COMMAND', 'INFO', ...commands);
    const disabled = commands.filter((_, index) => !known[index]);
    const sentinel = await surveySentinel(asked, info);
    return {
      companionLogin: sentinel?.login,
      server: ofValkey ? `Valkey ${ofValkey}` : `Redis ${ofRedis}`,
      dataBytes: Number(fieldOf(info, 'used_memory')),
      spec: (size) => ({
        ...(ofValkey
          ? { image: 'docker.io/valkey/valkey', version: ofValkey }
          : { version: versionFor(ofRedis) }),
        shards: 1,
        storage: { size },
        ...(secret && { password: { secret: secret.name, secretKey: secret.key } }),
        ...(Object.keys(config).length > 0 && { config }),
        ...sentinel?.spec,
      }),
      carried: [
        'the keys of every database, with their expiry, and the functions',
        ...(secret ? ['the password of the user default'] : []),
        `the settings ${Object.keys(carried).join(', ')}`,
        ...(sentinel?.carried ?? []),
      ],
      lost: [
        ...(sentinel?.lost ?? []),
        ...(disabled.length > 0
          ? [`the source has disabled ${disabled.join(', ')}, and the members have not`]
          : []),
        ...(isDefault
          ? []
          : ['the login of the user default: unless you set spec.password, the members ask for no password']),
        'the rules of ACL users: a user of spec.users gets the rights that the spec gives it',
      ],
      problems: [
        ...(wantsDump ? ['it is adopted only online: remove --dump'] : []),
        ...(sentinel?.problems ?? []),
      ],
    };
  }).catch((error: unknown) => {
    if (!isRedisError(error, 'REDIS_LOGIN_REFUSED')) throw error;
    return undefined;
  });
}
