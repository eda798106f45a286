import { z } from 'zod';
import { settings } from '../../libs/service/config.ts';

export const consoleSettings = settings.extend({
  QUORATE_CONSOLE_PORT: z.coerce
    .number()
    .int()
    .min(0)
    .max(65_535)
    .default(8081)
    .describe('Port of the page; 0 takes a free one and logs it.'),
  QUORATE_CONSOLE_APPLY: z
    .enum(['true', 'false'])
    .default('false')
    .describe('Whether users may apply edits, as far as Kubernetes gives them the right.'),
});
