import { entry, errorsOf } from '../../errors/catalogue.ts';

/** The errors of Cassandra's servers. */
export const { make: cassandraError, is: isCassandraError } = errorsOf({
  CASSANDRA_UNREACHABLE: entry(
    true,
    'the Cassandra server did not answer',
    'Check that the member runs and that its port 9042 can be reached; Quorate keeps trying.',
  ),
  CASSANDRA_INVALID: entry(
    true,
    'the Cassandra server found the request itself wrong',
    'Read what it says. A table of a backup may need a setting that spec.config of the new cluster lacks.',
  ),
  CASSANDRA_AGENT_FAILED: entry(
    true,
    'a member could not take, send or load a snapshot',
    'Read what it says, and the log of that member. Check that its volume has room, and that its port 7002 can be reached.',
  ),
  CASSANDRA_RING_CHANGES: entry(
    true,
    'a snapshot needs all members, and a schema that stays as it is for some seconds',
    'Bring back the members that are away; Quorate tries again.',
  ),
  CASSANDRA_NOT_BUILT: entry(
    false,
    'a member has not built an index or a view within two days',
    'Read the log of that member.',
  ),
  CASSANDRA_NOT_COPIED: entry(
    false,
    'the data cannot be copied so that nothing of it is lost',
    'Do what the message says, and ask for another backup.',
  ),
  CASSANDRA_LOGIN_REFUSED: entry(
    true,
    'the Cassandra server does not take this name and password',
    'Check that the Secret <name>-password is as Quorate made it; Quorate keeps trying.',
  ),
});
