import { z } from 'zod';
import { readJournal } from '../hook/journal.ts';
import type { Lane, LinkedWorker } from './lane.ts';

/** The workers that an action targets. `struck` is the one that `strike` hit. */
export const workerChoice = z.enum(['worker-1', 'worker-2', 'workers', 'struck']);

/** May be empty. */
export function chooseWorkers({ workers, hookFolder }: Lane, which: string): LinkedWorker[] {
  if (which === 'workers') return [...workers];
  const struck = readJournal(hookFolder).find(({ is }) => is === 'struck')?.worker;
  if (which === 'struck' && struck === undefined) throw new Error('no worker has been struck');
  return workers.filter(({ name }) => name === (which === 'struck' ? struck : which));
}
