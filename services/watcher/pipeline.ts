/**
 * Sends events without waiting for NATS to store the earlier ones, so that a round trip does not limit their rate. Those of one
 * subject stay in order, also if one must be sent again.
 */
export interface Pipeline {
  /** Resolves once `send` has begun. Throws the error of any earlier one. */
  add(subject: string, send: () => Promise<void>): Promise<void>;
  /** Resolves once all have ended. Throws the first error. */
  drained(): Promise<void>;
}

const mostInFlight = 64;

export function createPipeline(): Pipeline {
  const inFlight = new Map<string, Promise<void>>();
  const errors: unknown[] = [];
  function throwFirstError(): void {
    if (errors.length > 0) throw errors[0];
  }
  return {
    async add(subject, send) {
      await inFlight.get(subject);
      // The oldest is stored first.
      if (inFlight.size >= mostInFlight) await inFlight.values().next().value;
      throwFirstError();
      const sent = send().catch((error: unknown) => void errors.push(error));
      inFlight.set(
        subject,
        sent.finally(() => inFlight.delete(subject)),
      );
    },
    async drained() {
      await Promise.all(inFlight.values());
      throwFirstError();
    },
  };
}
