import { z } from 'zod';
import { settings } from '../../libs/service/config.ts';

export const consoleSettings = settings.extend({
  QUORATE_CONSOLE_PORT: z.coerce
    .number()
    .int()
    .min(0)
    .max(65_535)
    .default(8081)
    .describe('HTTP port of the console. 0 picks a free port and logs it.'),
  QUORATE_CONSOLE_APPLY: z
    .enum(['true', 'false'])
    .default('false')
    .describe('Lets users apply edits, within their RBAC permissions.'),
});
