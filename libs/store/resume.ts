import { addAbortSignal, Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError } from '../errors/catalogue.ts';
import { storeErrorOf } from './errors.ts';
import { silentFor } from './requests.ts';

/** The limit on consecutive disconnects without progress. */
const maxCuts = 5;

/** The bytes of `first`, and after a cut connection the `rest` of them. One that is silent for `idleMs` counts as cut. */
export function resuming(
  first: Readable,
  rest: (readBytes: number) => Promise<Readable>,
  signal: AbortSignal,
  idleMs?: number,
): Readable {
  // An early error surfaces in the loop.
  const watched = (stream: Readable) => addAbortSignal(signal, stream).on('error', () => undefined);
  let source: Readable | undefined = watched(first);
  let timer: NodeJS.Timeout | undefined;
  function expectData(cuts: number): void {
    const ms = idleMs && idleMs * (cuts + 1);
    if (ms) timer = setTimeout(() => source?.destroy(silentFor(ms)), ms);
  }
  async function* blocks() {
    for (let readBytes = 0, cuts = 0; ;) {
      try {
        source ??= watched(await rest(readBytes));
        expectData(cuts);
        for await (const block of source as AsyncIterable<Buffer>) {
          [readBytes, cuts] = [readBytes + block.length, 0];
          // A slow consumer is not the store's silence.
          clearTimeout(timer);
          yield block;
          expectData(cuts);
        }
        return;
      } catch (error) {
        const isCut = isError(storeErrorOf(error, 'BACKUP_MISSING'), 'STORE_UNREACHABLE');
        if (signal.aborted || !isCut || ++cuts > maxCuts) throw error;
        source = undefined;
        await sleep(50 * 2 ** cuts, undefined, { signal });
      } finally {
        clearTimeout(timer);
      }
    }
  }
  return Readable.from(blocks(), { objectMode: false });
}
