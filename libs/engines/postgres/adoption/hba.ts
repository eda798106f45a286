import { hbaProblemOf, maxHbaRules } from '../hba.ts';

/** Carries the pg_hba.conf of an adopted server over, so that the members admit and refuse the same clients. Pure. */

/** A row of `hbaQuery`. */
export interface SourceRule {
  type: string;
  databases: string;
  users: string;
  address: string;
  netmask: string | null;
  method: string;
  /** It has the option `clientcert`. */
  needsCertificate: boolean;
}

/** A rule with an error matches nothing. Only members make physical replication connections. */
export const hbaQuery = `SELECT type, array_to_string(database, ',') AS databases, array_to_string(user_name, ',') AS users,
  address, netmask, auth_method AS method,
  EXISTS (SELECT FROM unnest(options) AS option WHERE option LIKE 'clientcert=%') AS "needsCertificate"
  FROM pg_hba_file_rules WHERE error IS NULL AND type <> 'local' AND database <> '{replication}'`;

export interface CarriedHba {
  /** Empty if the members' own last rule does the same. */
  pgHba: string[];
  allowsPlaintext: boolean;
  problems: string[];
}

function prefixLength(netmask: string): number {
  const radix = netmask.includes(':') ? 16 : 10;
  const bits = netmask.split(/[.:]/).map((part) => Number.parseInt(part || '0', radix).toString(2));
  return bits.join('').replaceAll('0', '').length;
}

/** `hasMd5`: some role has an MD5 hash. Without one, the method md5 uses SCRAM anyway. */
export function carriedHba(
  source: SourceRule[],
  { hasTls, hasMd5 }: { hasTls: boolean; hasMd5: boolean },
): CarriedHba {
  const rules = source.map(({ type, databases, users, address, netmask, method }) =>
    [
      type === 'hostnossl' && !hasTls ? 'host' : type,
      ...[databases, users, netmask ? `${address}/${prefixLength(netmask)}` : address],
      // The adoption's check refuses a rule that admits another machine without a password.
      method === 'reject' ? method : hasMd5 && /^(md5|password)$/.test(method) ? 'md5' : 'scram-sha-256',
    ].join(' '),
  );
  const lacking = rules
    .filter((rule, index) => source[index]?.needsCertificate && !rule.endsWith(' reject'))
    .map(
      (rule) =>
        `the members cannot ask for client certificates: remove clientcert from the rule "${rule}" of the source's pg_hba.conf`,
    );
  if (lacking.length > 0) return { pgHba: [], allowsPlaintext: false, problems: lacking };
  const matchesAll = (some: string[], type: string, method: string): boolean => {
    const has = (address: string): boolean =>
      some.some((rule) => RegExp(`^${type} all all ${address} ${method}$`).test(rule));
    return has('all') || (has('0.0.0.0/0') && has('::/0'));
  };
  const allowsPlaintext = !matchesAll(rules, 'hostnossl', 'reject');
  // Without plaintext, the rules about it have no clients.
  const kept = rules.filter((rule) => allowsPlaintext || !rule.startsWith('hostnossl '));
  const rejectsNone = !kept.some((rule) => rule.endsWith(' reject'));
  for (const method of hasMd5 ? ['md5', 'scram-sha-256'] : ['scram-sha-256'])
    if (
      rejectsNone &&
      matchesAll(kept, 'host', method) &&
      (method === 'md5' || !kept.some((rule) => rule.endsWith(' md5')))
    )
      return { pgHba: method === 'md5' ? ['host all all all md5'] : [], allowsPlaintext, problems: [] };
  const pgHba = [...kept, 'host all all all reject'];
  const problems = kept.flatMap((rule) => {
    const problem = hbaProblemOf(rule);
    return problem ? `rewrite the rule "${rule}" of the source's pg_hba.conf: ${problem}` : [];
  });
  if (pgHba.length > maxHbaRules)
    problems.push(`shorten the source's pg_hba.conf to fewer than ${maxHbaRules} rules`);
  return { pgHba: problems.length > 0 ? [] : pgHba, allowsPlaintext, problems };
}
