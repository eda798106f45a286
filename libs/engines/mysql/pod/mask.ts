import { metricsUser, script, withVariables } from '../../../sdk/internal/plan.ts';
import { allRoutines, invokerRoutines } from '../user-code.ts';
import { membersUser } from './start.ts';

/** A statement for each account that still has production's password. Quorate has given its own those of the scratch cluster. */
const passwordChanges = `SELECT CONCAT('ALTER USER ', QUOTE(user), '@', QUOTE(host), clause) FROM mysql.user,
    (SELECT ' IDENTIFIED BY RANDOM PASSWORD;' AS clause UNION SELECT ' DISCARD OLD PASSWORD;') AS changes
  WHERE authentication_string <> '' AND plugin LIKE '%password' AND user NOT LIKE 'mysql.%'
    AND user NOT IN ('root', '${membersUser}', '${metricsUser}')`;

export const maskScript = withVariables(
  { ALL_ROUTINES: allRoutines, INVOKER_ROUTINES: invokerRoutines, PASSWORD_CHANGES: passwordChanges },
  script('libs/engines/mysql/pod/mask.sh'),
);
