/** How names and texts are written in CQL. */

export const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;
export const textIn = (text: string): string => `'${text.replaceAll("'", "''")}'`;
