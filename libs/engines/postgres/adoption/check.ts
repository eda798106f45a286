import { createHash } from 'node:crypto';
import type { SourceLink } from '../../../sdk/internal/plan.ts';
import { verifierOf } from '../client/users.ts';
import { textsOf } from '../source/catalog.ts';
import type { Database } from '../source/connections.ts';
import { settingsSchema } from '../source/settings.ts';

/** What would cost a client of an adopted source its login, or defeat the fence. */
export async function adoptionProblems(link: SourceLink, source: Database): Promise<string[]> {
  const { keepsAppPassword = false, acceptsMd5 = false } = settingsSchema.parse(link.settings);
  const holds = async (query: string): Promise<boolean> => (await source.ask(query)).length > 0;
  if (!(await holds('SELECT FROM pg_roles WHERE rolname = current_user AND rolsuper')))
    return ['only a superuser can read the passwords and fence the source: name one in spec.source'];
  // The CLI checks before the cluster has Secrets.
  const { clientPassword } = link.access();
  const isAppKept =
    keepsAppPassword && (clientPassword === undefined || (await hasPassword(source, 'app', clientPassword)));
  return textsOf(
    source,
    `SELECT 'the role app would get a new password: name the one that it has in spec.password.secret and secretKey'
        FROM pg_authid WHERE rolname = 'app' AND rolcanlogin AND NOT $1
      UNION ALL SELECT format('the role %I has an MD5 hash: add "host all all all md5" to spec.pgHba', rolname)
        FROM pg_authid WHERE rolcanlogin AND rolpassword LIKE 'md5%' AND NOT $2
          AND EXISTS (SELECT FROM pg_hba_file_rules WHERE type <> 'local' AND database <> '{replication}' AND auth_method IN ('md5', 'password'))
      UNION ALL SELECT DISTINCT format('pg_hba.conf admits clients by the method %s, and the members ask for a password: give the clients one, and remove that rule', auth_method)
        FROM pg_hba_file_rules WHERE type <> 'local' AND auth_method NOT IN ('md5', 'scram-sha-256', 'password', 'reject')
          AND address NOT IN ('127.0.0.1', '::1', 'localhost', 'samehost') AND database <> '{replication}'
      UNION ALL SELECT 'the fence needs ALTER SYSTEM: turn allow_alter_system on'
        WHERE current_setting('allow_alter_system', true) = 'off'`,
    [isAppKept, acceptsMd5],
  );
}

export async function hasPassword(source: Database, role: string, text: string): Promise<boolean> {
  const [stored = ''] = await textsOf(
    source,
    `SELECT coalesce(rolpassword, '') FROM pg_authid WHERE rolname = $1`,
    [role],
  );
  const [, rounds, salt] = /^SCRAM-SHA-256\$(\d+):([^$]+)/.exec(stored) ?? [];
  return salt === undefined
    ? stored === `md5${createHash('md5').update(`${text}${role}`).digest('hex')}`
    : stored === verifierOf(text, Buffer.from(salt, 'base64'), Number(rounds));
}
