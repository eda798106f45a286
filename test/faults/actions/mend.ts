import { chooseWorkers } from '../run/choose-workers.ts';
import { action } from '../vocabulary.ts';
import { linkChoice } from './cut.ts';

/** Ends a `cut`. Data sent meanwhile arrives late. */
export const ensure = action(linkChoice, async ({ lane }, { worker, from }) => {
  for (const { links } of chooseWorkers(lane, worker)) links[from].mend();
});
