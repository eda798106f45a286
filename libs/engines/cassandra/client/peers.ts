import type { Session, Value } from './session.ts';

/** These columns of the other nodes in the ring. The first must be `host_id`. */
export async function peersIn({ query }: Pick<Session, 'query'>, columns: string): Promise<Value[][]> {
  const rows = await query(`SELECT ${columns}, tokens, WRITETIME(host_id) FROM system.peers_v2`);
  // A node that was down during a replacement keeps the dead node's row, beside a newer one with the same tokens.
  function isReplaced(row: Value[]): boolean {
    const [tokens, at] = row.slice(-2);
    return rows.some(
      (other) => tokens && at && other.at(-2)?.equals(tokens) && other.at(-1)?.compare(at) === 1,
    );
  }
  // Cassandra writes these rows column by column.
  return rows.filter((row) => row[0] && !isReplaced(row));
}
