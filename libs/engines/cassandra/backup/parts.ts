/** A backup has one schema file, and one tar archive per member and table. */

export const schemaPart = 'schema.json';

/** `table` is `KEYSPACE.TABLE`. None of the names can contain a dot. */
export const partOf = (table: string, member: string): string => `${table}.${member}.tar`;

export const tableIn = (part: string): string => part.split('.').slice(0, 2).join('.');
