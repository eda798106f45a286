import { QuorateError } from '../errors/catalogue.ts';

/** The idle timeout. It is long, because some databases write a full snapshot to disk before they send anything. */
const timeoutMinutes = 15;

/** A signal that is aborted if `moved` is not called within the idle timeout. */
export function patient(signal: AbortSignal): { signal: AbortSignal; moved(): void; end(): void } {
  const stalled = new AbortController();
  const why = `no data was transferred for ${timeoutMinutes} minutes`;
  const giveUp = () => stalled.abort(new QuorateError('STORE_UNREACHABLE', why));
  const timer = setTimeout(giveUp, timeoutMinutes * 60_000);
  return {
    signal: AbortSignal.any([signal, stalled.signal]),
    moved: () => void timer.refresh(),
    end: () => clearTimeout(timer),
  };
}
