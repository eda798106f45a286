import { z } from 'zod';

/** `spec.pgHba`. The rules travel as comments in the members' config, where pod/start.sh finds them too. Pure. */

const linePrefix = '# hba ';

const names = /^[A-Za-z][\w-]{0,62}(,[A-Za-z][\w-]{0,62})*$/;
const address = z.union([z.cidrv4(), z.cidrv6(), z.enum(['all', 'samehost', 'samenet'])]);

const fieldsOf = (rule: string): string[] => rule.trim().split(/ +/);

/** Stricter than PostgreSQL, which does not start with a rule that it cannot parse. */
export function hbaProblemOf(rule: string): string | undefined {
  const fields = fieldsOf(rule);
  const [type = '', databases = '', users = '', from, method = ''] = fields;
  if (fields.length !== 5)
    return 'must be "TYPE DATABASE USER ADDRESS METHOD", e.g. "host all reports 10.0.0.0/8 scram-sha-256"';
  if (!['host', 'hostssl'].includes(type)) return 'the type must be host or hostssl';
  if (!names.test(databases) || !names.test(users))
    return 'databases and users must be "all", or names separated by commas';
  if (!address.safeParse(from).success || /[^\w.:/]/.test(from ?? ''))
    return 'the address must be a CIDR range, all, samehost or samenet';
  return ['scram-sha-256', 'md5', 'reject'].includes(method)
    ? undefined
    : 'the method must be scram-sha-256, md5 or reject';
}

export const maxHbaRules = 100;

export const pgHba = z
  .array(
    z
      .string()
      .max(500)
      .superRefine((rule, context) => {
        const message = hbaProblemOf(rule);
        if (message) context.addIssue({ code: 'custom', message });
      }),
  )
  .max(maxHbaRules)
  .describe(
    'pg_hba.conf rules, e.g. "host all reports all reject". They come after the rules for Quorate and replication, and ' +
      'before one that accepts any user with a password.',
  );

export const hbaLines = (rules: string[] = []): string =>
  rules.map((rule) => `${linePrefix}${fieldsOf(rule).join(' ')}\n`).join('');

export const hbaRulesIn = (settings: string): string[] =>
  settings.split('\n').flatMap((line) => (line.startsWith(linePrefix) ? line.slice(linePrefix.length) : []));
