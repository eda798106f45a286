const minuteMs = 60_000;

/**
 * What expires before this time stays out of a checksum, because each server deletes it at a moment of its own. The time
 * moves in steps, so that the reads of both sides agree on it.
 */
export const expiryHorizonMs = (): number => (Math.ceil(Date.now() / minuteMs) + 1) * minuteMs;
