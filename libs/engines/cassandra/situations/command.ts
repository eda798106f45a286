import type { Decided, PodFact } from '../../../members/index.ts';
import type { Command } from '../steps/index.ts';

/**
 * Has a program in this pod tell Cassandra something, once, and waits for what comes of it. That may take hours, and goes on whatever
 * becomes of us.
 */
export function command(pod: PodFact, words: string, why: string): Decided {
  const { name, uid } = pod;
  const waits = { message: why, about: [name], requeueAfterMs: 5000 };
  if (pod.command === words) return waits;
  const args: Command = { name, uid, command: words };
  return { ...waits, steps: [{ step: 'command', subject: name, why, args }] };
}
