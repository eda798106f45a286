import { type Fields, type Input, noEffect } from '../../../sdk/internal/plan.ts';
import { hbaProblemOf, maxHbaRules } from '../hba.ts';

/** Translates pg_hba rules so that they admit no client that the old server refused. Pure. */

const wordsOf = (rule: string): string[] => rule.replace(/#.*/, '').trim().split(/\s+/);

/** Wherever the method stands: an address can be two words, and a quoted name several. */
const isReject = (rule: string): boolean => wordsOf(rule).slice(3).includes('reject');

function hbaRuleOf({ note, refuse }: Input, field: Fields, rule: string): string | undefined {
  const [type = '', databases, users, address, method = '', ...options] = wordsOf(rule);
  if (type === '') return undefined;
  if (type === 'local') return field.leaveOut(`${noEffect}. In a member's pod, "quorate shell" logs in`);
  if (databases === 'replication')
    return field.leaveOut('Only members can make physical replication connections');
  if (type === 'hostnossl')
    return field.leaveOut(
      'spec.tls.allowPlaintext decides for all clients whether they may connect without TLS',
    );
  const withMethod = (other: string): string => [type, databases, users, address, other].join(' ');
  if (isReject(rule)) {
    const problem = hbaProblemOf(wordsOf(rule).join(' '));
    return problem
      ? refuse(`without the pg_hba rule "${rule}", its clients would get in. Rewrite it: ${problem}`)
      : withMethod('reject');
  }
  if (method === 'trust') {
    note(`The clients of the pg_hba rule "${rule}" now need a password.`);
    return withMethod('scram-sha-256');
  }
  if (options.length === 0 && ['scram-sha-256', 'md5', 'password'].includes(method))
    return withMethod(method === 'password' ? 'md5' : method);
  // A later rule would admit these clients with a password alone.
  if (hbaProblemOf(withMethod('reject')))
    return field.leaveOut('Its clients must log in with a password of the database');
  field.leaveOut('Its clients are rejected. To admit them with a password, change that rule in spec.pgHba');
  return withMethod('reject');
}

/** A rule, with the field that it comes from. */
export type HbaField = [field: Fields, rule: string];

export const hbaFieldsOf = (list: Fields): HbaField[] =>
  list.items().flatMap((field): HbaField[] => {
    const rule = field.text();
    return rule === undefined ? [] : [[field, rule]];
  });

/** `isWhole`: the operator adds no rule after these, so they refuse everybody else. Quorate's last rule would admit those. */
export function hbaOf(input: Input, fields: HbaField[], isWhole: boolean): string[] {
  const own = fields.flatMap(([field, rule]) => hbaRuleOf(input, field, rule) ?? []);
  const rules = isWhole && fields.length > 0 ? [...own, 'host all all all reject'] : own;
  return rules.length > maxHbaRules ? input.refuse(`spec.pgHba takes at most ${maxHbaRules} rules`) : rules;
}

/** Quorate allows plaintext for all clients or for none, so one rule against it rules it out. */
export const rejectsPlaintext = (fields: HbaField[]): boolean =>
  fields.some(([, rule]) => wordsOf(rule)[0] === 'hostnossl' && isReject(rule));
