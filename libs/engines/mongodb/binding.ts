import { type BindingDialect, clientTimeouts, withParameters } from '../../sdk/internal/plan.ts';

const { connectMs, answerMs, idleMs } = clientTimeouts;

/** Users log in at the database "app", unless they have an `authSource`. Spring Cloud Bindings needs no more than the URI. */
export const binding: BindingDialect = {
  loginOption: 'authSource',
  // A driver that misses a heartbeat for the sum of the first two interrupts its operations on that member.
  keys: ({ uri = '' }) => ({
    'failover-uri': withParameters(uri, {
      connectTimeoutMS: connectMs,
      heartbeatFrequencyMS: idleMs,
      serverSelectionTimeoutMS: answerMs,
    }),
  }),
};
