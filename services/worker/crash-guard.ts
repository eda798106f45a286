import { messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import type { Begun } from '../../libs/queue/attempts.ts';
import type { Tasks } from '../../libs/queue/tasks.ts';
import type { Attempt } from '../../libs/reconciler/attempts.ts';
import { unlessLate } from '../../libs/reconciler/deadline.ts';
import { digest } from '../../libs/reconciler/digest.ts';
import type { Log } from '../../libs/service/log.ts';
import { version } from '../../libs/service/version.ts';

/** Holds back an observation or a step during which workers keep dying. libs/queue/attempts.ts has the counts. */

/** How long suspect work waits for other suspect work. It may be a failover. */
const turnMs = 3000;

export function crashGuard(tasks: Pick<Tasks, 'beginAttempt' | 'endAttempt'>, log: Log): Attempt {
  /** Without Redis the task is soon lost anyway. Until then a repair matters more than its count. */
  const uncounted = (error: unknown): undefined =>
    void log.debug({ reason: messageOf(error) }, 'an attempt was not noted');
  const inTurn = suspectsInTurn();

  return async (what, work, given = what) => {
    // Another version of Quorate may no longer have the fault.
    const id = digest([version, given]);
    async function attempt(isAlone: boolean): ReturnType<typeof work> {
      const begun = await tasks.beginAttempt({ id, isAlone }).catch(uncounted);
      if (begun?.verdict === 'waits' || begun?.verdict === 'stopped') throw refusalOf(what, begun);
      if (begun?.verdict === 'suspect') {
        log.warn(
          { work: given, deaths: begun.deaths },
          'a worker has died during this work; trying it again',
        );
        return inTurn(() => attempt(true));
      }
      try {
        return await work();
      } finally {
        // Not awaited: Redis runs it before any later command of this process.
        tasks.endAttempt(id).catch(uncounted);
      }
    }
    return attempt(false);
  };
}

/** All that a worker was doing is suspect after its death. Running one at a time clears the innocent. */
function suspectsInTurn(): <Result>(run: () => Promise<Result>) => Promise<Result> {
  let earlier: Promise<unknown> = Promise.resolve();
  return (run) => {
    const running = unlessLate(turnMs, earlier).then(run);
    earlier = running.catch(() => undefined);
    return running;
  };
}

function refusalOf(what: string, { deaths, verdict }: Begun): QuorateError {
  const next = verdict === 'waits' ? 'It is tried again within ten minutes' : 'It is not tried again';
  return new QuorateError(
    'WORKER_CRASHED',
    `a worker has died ${deaths} times in a row during ${what}. ${next}`,
  );
}
