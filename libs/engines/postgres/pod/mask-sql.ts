/** What a staging copy loses besides what its mask names. Both run as the superuser, under the guard of user-code/guard.ts. */

/** Quorate has already given these three the passwords of the scratch cluster. */
export const clearPasswords = `UPDATE pg_authid SET rolpassword = NULL
  WHERE rolpassword IS NOT NULL AND rolname NOT IN (current_user, 'app', 'metrics_exporter');`;

/**
 * Empties all materialized views first, so that none is filled from another's unmasked rows, and then fills those that can be. One
 * that reads a foreign table stays empty. REFRESH runs a view's query as its owner, and gets the usual search path for its functions.
 */
export const refreshViews = `DO $refresh$ DECLARE pending text[]; failed text[]; statement text; BEGIN
  pending := ARRAY(SELECT format('REFRESH MATERIALIZED VIEW %s', oid::regclass) FROM pg_class WHERE relkind = 'm' AND relispopulated ORDER BY oid);
  FOREACH statement IN ARRAY pending LOOP EXECUTE statement || ' WITH NO DATA'; END LOOP;
  LOOP
    failed := '{}';
    FOREACH statement IN ARRAY pending LOOP
      BEGIN
        SET LOCAL search_path = "$user", public;
        EXECUTE statement;
        SET LOCAL search_path = pg_catalog, pg_temp;
      EXCEPTION WHEN OTHERS THEN failed := failed || statement;
      END;
    END LOOP;
    EXIT WHEN failed = pending;
    pending := failed;
  END LOOP;
END $refresh$;`;
