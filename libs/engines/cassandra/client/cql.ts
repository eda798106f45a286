/** CQL quoting. */

export const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;
export const textIn = (text: string): string => `'${text.replaceAll("'", "''")}'`;
