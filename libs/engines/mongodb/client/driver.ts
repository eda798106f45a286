import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

/** Loaded lazily, to save memory in installations without MongoDB. */
export const driver = (): typeof import('mongodb') => require('mongodb');
