import { type Fields, type Input, type Json, noEffect } from '../../../sdk/internal/plan.ts';

/** Translates another operator's postgresql.conf settings. Pure. */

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
