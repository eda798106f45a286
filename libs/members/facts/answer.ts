import { describeError } from '../../errors/catalogue.ts';
import type { Answer } from '../../reconciler/contract.ts';

/** Returns the value or the error. Never rejects. */
export async function answer<Value>(ask: () => Promise<Value>): Promise<Answer<Value>> {
  try {
    return { ok: true, value: await ask() };
  } catch (error) {
    const { code, message } = describeError(error);
    return { ok: false, code, error: message };
  }
}
