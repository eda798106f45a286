import { type BindingDialect, clientTimeouts } from '../../sdk/plan.ts';

const { connectMs, idleMs } = clientTimeouts;

export const binding: BindingDialect = {
  keys: () => ({
    'node-options': JSON.stringify({ timeout: connectMs, pingInterval: idleMs, maxReconnectAttempts: -1 }),
  }),
};
