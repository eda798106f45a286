import { NoRespondersError, RequestError } from '@nats-io/transport-node';
import { messageOf } from '../errors/catalogue.ts';
import { type Connection, unreachable } from './connection.ts';
import { workersSubject } from './subjects.ts';

/** Every running worker answers a request on one subject. Nothing is stored, and nothing is sent unless somebody asks. */

/** Answers until the signal is aborted. */
export function answerAsWorker(
  { nats, log }: Connection,
  { kube, signal }: { kube: string; signal: AbortSignal },
  report: () => Promise<object>,
): void {
  const failed = (error: unknown): void =>
    log.debug({ reason: messageOf(error) }, 'the load was not reported');
  if (signal.aborted) return;
  const subscription = nats.subscribe(workersSubject(kube), {
    callback(error, request) {
      if (error) failed(error);
      else
        report()
          .then((answer) => request.respond(JSON.stringify(answer)))
          .catch(failed);
    },
  });
  signal.addEventListener('abort', () => subscription.unsubscribe(), { once: true });
}

/** The answers that arrive within `waitMs`, as text. Throws BUS_UNREACHABLE. */
export async function askWorkers({ nats }: Connection, kube: string, waitMs: number): Promise<string[]> {
  const answers: string[] = [];
  try {
    for await (const answer of await nats.requestMany(workersSubject(kube), '', {
      strategy: 'timer',
      maxWait: waitMs,
    }))
      answers.push(answer.string());
  } catch (error) {
    const isNoWorker =
      error instanceof NoRespondersError || (error instanceof RequestError && error.isNoResponders());
    if (!isNoWorker) throw unreachable(error);
  }
  return answers;
}
