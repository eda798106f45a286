import { z } from 'zod';
import type { Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import type { Cause } from '../feature.ts';
import type { Situation, World } from '../world.ts';
import { titleOf } from './init-sql-sources.ts';
import type { AccessFact, Database, User } from './users.ts';

/**
 * Decides which databases need their setup: extensions, init SQL and locale. Pure.
 *
 * The outcome is stored in the server, so it follows the data through a failover or a restore. It is one string for each database:
 *
 * - After a success it is `version`, a digest of the setup. The setup runs again only when it is edited.
 * - After a failure it is `<attempt> <error>`. `attempt` also covers the server, the sources of init SQL, and the owner's login if
 *   that is used. The setup is retried when one of them changes.
 */

export const initSql = z.array(z.string().regex(/^[^\0]+$/, 'must be SQL text')).optional();

export interface Setup
  extends Pick<Database, 'locale' | 'ownExtensions' | 'initSqlFrom' | 'initSqlAsSuperuser'> {
  database: string;
  extensions: string[];
  initSql: string[];
  /** Its init SQL runs in a session of this user. */
  owner?: User | undefined;
  /** Stored with the database after a success. */
  version: string;
  /** Stored with the error after a failure. */
  attempt: string;
}

/** The timeout of a setup. No failover starts while the step runs, so a tenant's SQL gets less time. */
export const setupLimitMs = ({ owner }: Pick<Setup, 'owner'>): number =>
  owner?.tenantPrefix ? 5000 : 20_000;

/** Where setups run: the writable primary, as the engine describes it. */
export interface SetupSite {
  access: AccessFact;
  /** The last outcome in each database. */
  outcomes: Record<string, string>;
  /** A failed setup is tried again when this changes. */
  server: unknown[];
  /** The default database, which is in no list. */
  own?: Database;
  /** Init SQL runs with the login of its owner, unless that is the default user. Without this, only a tenant's init SQL does. */
  logsInAsOwner?: true;
  stepFor(setup: Setup, why: string): Step;
}

interface Unfinished {
  database: string;
  /** Absent while the database waits for its owner's login. */
  setup?: Setup;
  error?: string | undefined;
  /** The cluster's spec asks for the database. A Database resource reports a failure in its own status. */
  isListed?: boolean;
  /** The error is that a Secret or a ConfigMap with init SQL cannot be used. */
  lacksSource?: boolean;
}

/** The existing databases whose setup is due or has failed. */
function unfinishedAt({ template, facts }: World, site: SetupSite | undefined): Unfinished[] {
  if (!site) return [];
  const { access, outcomes, server, own, logsInAsOwner } = site;
  const created = (template.databases ?? []).filter(({ name, owner }) => access.databases[name] === owner);
  return [...(own ? [own] : []), ...created].flatMap((each): Unfinished[] => {
    const { name: database, extensions = [], initSql: sql = [], ownExtensions, locale } = each;
    const { initSqlFrom = [], initSqlAsSuperuser } = each;
    const more = {
      ...(ownExtensions && { ownExtensions }),
      ...(locale && { locale }),
      ...(initSqlFrom.length > 0 && { initSqlFrom }),
      ...(initSqlAsSuperuser && { initSqlAsSuperuser }),
    };
    const version = digest([extensions, sql, ...Object.values(more)]);
    const stored = Object.hasOwn(outcomes, database) ? outcomes[database] : undefined;
    const hasNoSetup = extensions.length + sql.length + Object.keys(more).length === 0;
    if (hasNoSetup || stored === version) return [];
    const owner = template.users?.find(({ name }) => name === each.owner);
    const needsOwner = logsInAsOwner && each.owner !== template.user && !initSqlAsSuperuser;
    const logsIn = each.tenantPrefix !== undefined || needsOwner;
    const login = Object.hasOwn(access.users, each.owner) ? access.users[each.owner] : undefined;
    // SQL that needs its owner's login never runs with another, so it waits. The owner's User may have an invalid edit, or be refused.
    if (logsIn && !(owner && login)) return [{ database }];
    const sources = initSqlFrom.map((from) => facts.initSqlSources?.[titleOf(from)]);
    const attempt = digest([version, ...server, ...(logsIn ? [login] : []), ...sources]);
    const failure = stored?.startsWith(`${attempt} `) ? stored.slice(attempt.length + 1) : undefined;
    const statements = sql.length + initSqlFrom.length + (ownExtensions?.length ?? 0);
    const lacksPassword = logsIn && owner?.externalPassword && statements > 0;
    const [unusable] = sources.flatMap((source) => (source && 'problem' in source ? source.problem : []));
    const error = lacksPassword
      ? `it runs as ${each.owner}, whose password Quorate does not know`
      : (unusable ?? failure);
    const setup = { database, extensions, initSql: sql, ...more, ...(logsIn && { owner }), version, attempt };
    return [{ database, setup, error, isListed: !each.origin, lacksSource: error === unusable }];
  });
}

/**
 * The situation and the causes for an engine's runbook. `retry`: the statement with which a user has a failed setup run again
 * unchanged.
 */
export function databaseSetup<Where extends World>(
  siteOf: (world: Where) => SetupSite | undefined,
  retry: (database: string) => string,
): {
  situation: Situation<Where>;
  causes(world: Where): Cause[];
  /** For `Operation.access`, so that a Database is Ready only once it is set up. */
  withSetups(access: (world: Where) => AccessFact[]): (world: Where) => AccessFact[];
} {
  const unfinished = (world: Where): Unfinished[] => unfinishedAt(world, siteOf(world));
  return {
    situation: {
      reason: 'DatabaseSetup',
      decide(world) {
        const { setup } = unfinished(world).find((each) => each.setup && each.error === undefined) ?? {};
        const why = `database ${setup?.database}: applying its extensions and init SQL`;
        const step = setup && siteOf(world)?.stepFor(setup, why);
        return step && { message: why, steps: [step], requeueAfterMs: 100 };
      },
    },
    causes: (world) =>
      unfinished(world)
        .filter(({ error, isListed }) => error !== undefined && isListed)
        .map(({ database, error, lacksSource }) => ({
          reason: 'DatabaseSetupFailed',
          object: `database ${database}`,
          sinceMs: 0,
          problem: `its setup has failed: ${error}`,
          action: lacksSource
            ? 'create that key, or correct initSqlFrom; the setup then runs by itself'
            : `correct the spec or the image; or, to try again as it is, run: ${retry(database)}`,
        })),
    withSetups: (access) => (world) => {
      const errors = unfinished(world).map(({ database, error }) => [database, error ?? null]);
      return access(world).map((each) => ({ ...each, unfinished: Object.fromEntries(errors) }));
    },
  };
}
