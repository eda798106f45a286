import { lastModeOf, modeOf, onlyTls } from '../tls/modes.ts';
import type { Situation, World } from '../world.ts';

/** Which clients the members still admit, although the spec does not. */
export function clientGraceOf({ template, spec }: World): string | undefined {
  const mode = modeOf(template.tls);
  const isTurning =
    lastModeOf({ spec }) === onlyTls && (template.admitsPlaintext ?? (mode !== 0 && mode !== onlyTls));
  const { portBefore } = template;
  if (!isTurning && !portBefore) return undefined;
  const clients = isTurning
    ? `clients ${spec.tls ? 'without' : 'with'} TLS`
    : `clients of the old port ${portBefore?.port}`;
  return `${clients} will be refused once applications have had time to reload the binding Secret`;
}

/** The members cannot proceed until applications have the new connection details. No event signals that. */
export const awaitingClients: Situation = {
  reason: 'TlsTurning',
  decide(world) {
    const grace = !world.isHeld && clientGraceOf(world);
    return grace ? { message: `healthy; ${grace}`, requeueAfterMs: 5000 } : undefined;
  },
};
