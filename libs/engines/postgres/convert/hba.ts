import { type Fields, type Input, noEffect } from '../../../sdk/internal/plan.ts';
import { hbaProblemOf, maxHbaRules } from '../hba.ts';

/** Translates pg_hba rules so that they admit no client that the old server refused. Pure. */

const wordsOf = (rule: string): string[] => rule.replace(/#.*/, '').trim().split(/\s+/);

/** Wherever the method stands: an address can be two words, and a quoted name several. */
const isReject = (rule: string): boolean => wordsOf(rule).slice(3).includes('reject');

/** A password alone admits its clients, so no later rule can ask less of them. */
const admitsByPassword = (rule: string): boolean =>
  ['scram-sha-256', 'md5', 'password', 'trust'].includes(wordsOf(rule).slice(4).at(-1) ?? '');

/** `isLast`: no rule after this one admits a client. */
function hbaRuleOf({ note, refuse }: Input, [field, rule]: HbaField, isLast: boolean): string | undefined {
  const [type = '', databases, users, address, method = '', ...options] = wordsOf(rule);
  if (type === '') return undefined;
  if (type === 'local') return field.leaveOut(`${noEffect}. In a member's pod, "quorate shell" logs in`);
  if (!/^(host(ssl|nossl|gssenc|nogssenc)?|include(_if_exists|_dir)?)$/.test(type))
    return field.leaveOut('PostgreSQL does not accept it as a rule');
  if (databases === 'replication')
    return field.leaveOut('Only members can make physical replication connections');
  if (type === 'hostnossl')
    return field.leaveOut(
      'spec.tls.allowPlaintext decides for all clients whether they may connect without TLS',
    );
  const withMethod = (other: string): string => [type, databases, users, address, other].join(' ');
  const wouldGetIn = (problem: string): never =>
    refuse(
      `without the pg_hba rule "${rule}", its clients would get in with a password. Rewrite it: ${problem}`,
    );
  if (isReject(rule)) {
    const problem = hbaProblemOf(wordsOf(rule).join(' '));
    return problem ? wouldGetIn(problem) : withMethod('reject');
  }
  const problem = hbaProblemOf(withMethod('reject'));
  if (problem && admitsByPassword(rule))
    return field.leaveOut(`The later rules decide about its clients: ${problem}`);
  if (problem) return isLast ? field.leaveOut('Its clients are rejected') : wouldGetIn(problem);
  if (method === 'trust' && options.length === 0) {
    note(`The clients of the pg_hba rule "${rule}" now need a password.`);
    return withMethod('scram-sha-256');
  }
  if (admitsByPassword(rule) && options.length === 0)
    return withMethod(method === 'password' ? 'md5' : method);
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
  const lastAdmitting = isWhole ? fields.findLastIndex(([, rule]) => admitsByPassword(rule)) : Infinity;
  const own = fields.flatMap((field, index) => hbaRuleOf(input, field, index > lastAdmitting) ?? []);
  const rules = isWhole && fields.length > 0 ? [...own, 'host all all all reject'] : own;
  return rules.length > maxHbaRules ? input.refuse(`spec.pgHba takes at most ${maxHbaRules} rules`) : rules;
}

/** Quorate allows plaintext for all clients or for none, so one rule that asks for more than a password rules it out. */
export const rejectsPlaintext = (fields: HbaField[]): boolean =>
  fields.some(([, rule]) => wordsOf(rule)[0] === 'hostnossl' && !admitsByPassword(rule));
