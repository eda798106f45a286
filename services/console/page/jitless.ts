import { config } from 'zod';

// Before any schema is made: the policy of the page forbids to compile text, and zod would try.
config({ jitless: true });
