import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { downloadingLabel, isolateMount } from '../../libs/members/inert/egress.ts';

/** No API tells when the network plugin has applied a change of labels. */
const enforcedWithinMs = 3000;

/** Waits until this pod is no longer exempt from its cluster's egress NetworkPolicy. */
export async function awaitIsolation(signal: AbortSignal): Promise<undefined> {
  console.log(`Waiting for Quorate to remove the label ${downloadingLabel}`);
  while (readFileSync(`${isolateMount.mountPath}/labels`, 'utf8').includes(`${downloadingLabel}=`))
    await sleep(200, undefined, { signal });
  await sleep(enforcedWithinMs, undefined, { signal });
}
