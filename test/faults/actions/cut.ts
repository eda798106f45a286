import { z } from 'zod';
import { chooseWorkers, workerChoice } from '../run/choose-workers.ts';
import { peers } from '../run/lane.ts';
import { action } from '../vocabulary.ts';

export const linkChoice = z.strictObject({ worker: workerChoice, from: z.enum(peers) });

/** Partitions workers from Redis, NATS, the API or all members until `mend`. Connections stay open but pass no data. */
export const cut = action(linkChoice, async ({ lane }, { worker, from }) => {
  for (const { links } of chooseWorkers(lane, worker)) links[from].cut();
});
