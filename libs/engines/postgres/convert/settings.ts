import { type Fields, type Input, type Json, noEffect } from '../../../sdk/internal/plan.ts';

/** Translates another operator's postgresql.conf settings and pg_hba rules. Pure. */

/** The operators set these for their own log collector and their own memory layout. */
const ofOperator =
  /^(log_(destination|directory|filename|file_mode|rotation_.*|truncate_on_rotation)|logging_collector|(dynamic_)?shared_memory_type)$/;

/** The official image has these, and none of those that the operators' images add. */
const officialLibraries = ['pg_stat_statements', 'auto_explain', 'pg_prewarm', 'passwordcheck', 'auth_delay'];

export function librariesOf({ note }: Input, names: string[]): string | undefined {
  const lacking = names.filter((name) => !officialLibraries.includes(name));
  if (lacking.length > 0)
    note(
      `The official image lacks ${lacking.join(', ')}. For these, set spec.image, and add them to config.shared_preload_libraries.`,
    );
  return names.filter((name) => officialLibraries.includes(name)).join(',') || undefined;
}

export function settingsOf(input: Input, ...parameters: Fields[]): Json {
  const settings = parameters
    .flatMap((each) => each.entries())
    .map(([name, field]) => {
      if (ofOperator.test(name))
        return [name, field.leaveOut(`${noEffect}. The server logs to its container's output`)];
      const value = field.scalar();
      const libraries =
        name === 'shared_preload_libraries' && `${value ?? ''}`.split(/[\s,']+/).filter(Boolean);
      return [name, libraries ? librariesOf(input, libraries) : value];
    });
  return Object.fromEntries(settings);
}

function hbaRuleOf(field: Fields, note: Input['note']): string | undefined {
  const rule = field.text();
  if (rule === undefined) return undefined;
  const [type = '', databases, users, address, method = '', ...options] = rule
    .replace(/#.*/, '')
    .trim()
    .split(/\s+/);
  if (type === '') return undefined;
  if (type === 'local') return field.leaveOut(`${noEffect}. In a member's pod, "quorate shell" logs in`);
  if (databases === 'replication')
    return field.leaveOut('Only members can make physical replication connections');
  if (type === 'hostnossl')
    return field.leaveOut(
      'spec.tls.allowPlaintext decides for all clients whether they may connect without TLS',
    );
  if (method === 'trust') {
    note(`The clients of the pg_hba rule "${rule}" now need a password.`);
    return [type, databases, users, address, 'scram-sha-256'].join(' ');
  }
  if (options.length > 0 || !['scram-sha-256', 'md5', 'password', 'reject'].includes(method))
    return field.leaveOut('Its clients must log in with a password of the database');
  return [type, databases, users, address, method === 'password' ? 'md5' : method].join(' ');
}

/** `isWhole`: the operator adds no rule after these, so they refuse everybody else. Quorate's last rule would admit those. */
export function hbaOf({ note }: Input, list: Fields, isWhole: boolean): string[] {
  const rules = list.items().flatMap((field) => hbaRuleOf(field, note) ?? []);
  return isWhole && list.items().length > 0 ? [...rules, 'host all all all reject'] : rules;
}
