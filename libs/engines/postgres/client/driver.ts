import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

/** The driver, loaded when it is first used: who has no PostgreSQL is spared its memory. */
export const driver = (): typeof import('pg') => require('pg');

export const escapeLiteral = (text: string): string => driver().escapeLiteral(text);

export const escapeIdentifier = (name: string): string => driver().escapeIdentifier(name);
