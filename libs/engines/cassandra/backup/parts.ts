/** The files of a backup: one with the schema, and one tar archive for what each member has of each table. */

export const schemaPart = 'schema.json';

/** `table`: `KEYSPACE.TABLE`. None of these names has a dot of its own. */
export const partOf = (table: string, member: string): string => `${table}.${member}.tar`;

export const tableIn = (part: string): string => part.split('.').slice(0, 2).join('.');
