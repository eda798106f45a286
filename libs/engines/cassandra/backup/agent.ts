import { script } from '../../../members/scripts/load.ts';

/**
 * The agent runs beside each member, because only a program in its pod has its files. It takes snapshots, sends them, and loads them.
 * It is written for the Python that `cqlsh` in Cassandra's image needs.
 *
 * A connection has one request: a line of JSON, with the password of members. The answer is a line of JSON, too. The files of a table
 * follow either line as a tar archive. `ask-agent.ts` is the other end.
 */

/** A snapshot takes more and more room. It goes when nobody has asked for it for so long, in seconds. */
export const leaseSeconds = 600;

export const agent = script('libs/engines/cassandra/pod/agent.py');
