import { connectorFor } from '../../../libs/engines/kafka/client/connection.ts';
import { brokersOf } from '../../../libs/engines/kafka/client/queries.ts';
import { toyEngine } from '../../pipeline/engine/engine.ts';

/** The synthetic engine. Its cluster `kafka` also polls the large broker in each reconcile, and is never idle. */
export const engine: typeof toyEngine = {
  ...toyEngine,
  async observe(context) {
    if (context.key.name === 'kafka')
      await connectorFor(
        '127.0.0.1',
        context.signal,
        undefined,
      )(Number(process.env['BROKER_PORT']), brokersOf);
    return toyEngine.observe(context);
  },
  look: {
    answers: (facts) => (facts.name === 'kafka' ? undefined : toyEngine.look?.answers(facts)),
    ask: async (...asked) => toyEngine.look?.ask(...asked),
  },
};
