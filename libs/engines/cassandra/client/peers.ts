import type { Session, Value } from './session.ts';

export interface Peers {
  /** The other nodes in the ring: those that own tokens. */
  owners: Value[][];
  /**
   * Cassandra writes a row before its tokens, so a node that changes its address is here for a moment. Late gossip about a
   * replaced node leaves such a row for good, and `nodetool removenode` refuses it.
   */
  tokenless: Value[][];
}

/** These columns of `system.peers_v2`. The first must be `host_id`. */
export async function peersIn({ query }: Pick<Session, 'query'>, columns: string): Promise<Peers> {
  const [all, [[ownTokens] = []]] = await Promise.all([
    query(`SELECT ${columns}, tokens, WRITETIME(host_id) FROM system.peers_v2`),
    query('SELECT tokens FROM system.local'),
  ]);
  // A dead node's row can outlast its replacement, which has the same tokens.
  function isReplaced(row: Value[]): boolean {
    const [tokens, at] = row.slice(-2);
    if (!tokens || !at) return false;
    const isNewer = (other: Value[]) => other.at(-2)?.equals(tokens) && other.at(-1)?.compare(at) === 1;
    return ownTokens?.equals(tokens) || all.some(isNewer);
  }
  const rows = all.filter((row) => row[0] && !isReplaced(row));
  return { owners: rows.filter((row) => row.at(-2)), tokenless: rows.filter((row) => !row.at(-2)) };
}
