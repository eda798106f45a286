import { modeOf, onlyTls } from '../tls/modes.ts';
import type { Situation } from '../world.ts';

/** The members cannot proceed until applications have the new connection details. No event signals that. */
export const announced: Situation = {
  reason: 'TlsTurning',
  decide({ template, spec }) {
    const mode = modeOf(template.tls);
    const isTurning = mode !== 0 && mode !== onlyTls;
    const { portBefore } = template;
    if (!isTurning && !portBefore) return undefined;
    const clients = isTurning
      ? `clients ${spec.tls ? 'without' : 'with'} TLS`
      : `clients that come as before, to port ${portBefore?.port},`;
    const message = `all well; ${clients} are refused when applications have had time to read how they are to connect`;
    return { message, requeueAfterMs: 5000 };
  },
};
