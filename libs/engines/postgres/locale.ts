import { z } from 'zod';

/** `spec.locale`: what initdb gives the template databases, and so every new database. Pure. */

export const locale = z
  .object({
    provider: z
      .enum(['libc', 'icu'])
      .default('libc')
      .describe(
        'With libc, the image must have the locale. icu has every language, and needs PostgreSQL 15.',
      ),
    name: z
      .string()
      .regex(/^[A-Za-z][A-Za-z0-9_.@-]{0,84}$/, 'a locale, e.g. "en_US.UTF-8" for libc or "de-DE" for icu')
      .describe('The locale, e.g. "en_US.UTF-8" for libc or "de-DE" for icu. The encoding is always UTF8.'),
  })
  // ICU would take a name of libc, and silently sort by other rules.
  .refine(({ provider, name }) => provider === 'libc' || /^[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8})*$/.test(name), {
    path: ['name'],
    error: 'must be a language tag, e.g. "de-DE"',
  })
  .describe('Default locale of the databases. Defaults to C.UTF-8. It is fixed when the cluster is created.');

export type Locale = z.infer<typeof locale>;

/** As in a member's facts, which leave this one out. */
export const defaultLocale = 'libc C.UTF-8';

export const localeText = ({ provider, name }: Locale): string => `${provider} ${name}`;

/** glibc takes `UTF-8` and `utf8` for the same, and ICU corrects the case. */
export function isSameLocale(one: string, other: string): boolean {
  const plain = (text: string): string => text.toLowerCase().replace('utf-8', 'utf8');
  return plain(one) === plain(other);
}

const linePrefix = '# locale ';

/** A config line for pod/locale.sh. */
export const localeLine = (asked: Locale): string => `${linePrefix}${localeText(asked)}`;

export const localeIn = (config = ''): string | undefined =>
  config
    .split('\n')
    .find((line) => line.startsWith(linePrefix))
    ?.slice(linePrefix.length);

/** The columns differ between versions. pod/locale.sh asks the same. `database` is an SQL expression. */
export const localeOf = (
  database: string,
): string => `(SELECT CASE entry ->> 'datlocprovider' WHEN 'i' THEN 'icu ' WHEN 'b' THEN 'builtin ' ELSE 'libc ' END
    || coalesce(entry ->> 'datlocale', entry ->> 'daticulocale', entry ->> 'datcollate')
  FROM pg_database, to_jsonb(pg_database) AS entry WHERE datname = ${database})`;

export const localeQuery = localeOf("'template0'");

export const databaseLocale = locale
  .optional()
  .describe("Locale of this database. Defaults to the cluster's. It is fixed when the database is created.");
