import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

/** The driver, loaded when it is first used: who has no MongoDB is spared its memory. */
export const driver = (): typeof import('mongodb') => require('mongodb');
