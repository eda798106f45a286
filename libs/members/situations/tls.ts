import { modeOf, onlyTls } from '../tls/modes.ts';
import type { Situation } from '../world.ts';

/** The members cannot proceed until applications have the new connection details. No event signals that. */
export const awaitingClients: Situation = {
  reason: 'TlsTurning',
  decide({ template, spec, isHeld }) {
    const mode = modeOf(template.tls);
    const isTurning = mode !== 0 && mode !== onlyTls;
    const { portBefore } = template;
    if (isHeld || (!isTurning && !portBefore)) return undefined;
    const clients = isTurning
      ? `clients ${spec.tls ? 'without' : 'with'} TLS`
      : `clients of the old port ${portBefore?.port}`;
    const message = `healthy; ${clients} will be refused once applications have had time to reload the binding Secret`;
    return { message, requeueAfterMs: 5000 };
  },
};
