import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

/** Loaded on first use, to save memory on installations without PostgreSQL. */
export const driver = (): typeof import('pg') => require('pg');

export const escapeLiteral = (text: string): string => driver().escapeLiteral(text);

export const escapeIdentifier = (name: string): string => driver().escapeIdentifier(name);
