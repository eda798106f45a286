import { config } from 'zod';

// The page's Content Security Policy forbids the eval that zod would use. This must run before any schema is built.
config({ jitless: true });
