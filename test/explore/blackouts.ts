import { engineOf } from './engines.ts';
import type { History } from './history.ts';
import type { Step } from './step.ts';

/** `--blackouts`: all nodes lose power in the middle of each operation that writes files of Quorate's own. */

const cutAfter = (seconds: number): Step[] => [
  { do: 'wait', seconds },
  { do: 'power-off-all' },
  { do: 'heal' },
];

/** Every engine has the same steps, so that several can share each power cut. */
export function blackoutsOf(name: string, seed: number): History {
  const { versions } = engineOf(name);
  const later = seed % 10;
  const settle: Step = { do: 'settle' };
  return {
    engine: name,
    start: versions.older,
    whileForming: cutAfter(8 + later),
    steps: [
      ...[{ do: 'edit', spec: versions.newer }, ...cutAfter(8 + later), settle],
      ...[{ do: 'delete-pvc', member: 'follower' as const }, ...cutAfter(10 + later), settle],
      ...[{ do: 'backup' }, ...cutAfter(4 + later / 2), settle],
      ...[{ do: 'restore' }, ...cutAfter(15 + later), settle],
    ],
  };
}

export interface Lockstep {
  /** Resolves when all histories that still run have called it. */
  meet(): Promise<void>;
  leave(): void;
}

export function createLockstep(count: number): Lockstep {
  const waiting: (() => void)[] = [];
  let running = count;
  const release = (): void => {
    if (waiting.length >= running) for (const resume of waiting.splice(0)) resume();
  };
  return {
    meet: () =>
      new Promise((resolve) => {
        waiting.push(resolve);
        release();
      }),
    leave() {
      running -= 1;
      release();
    },
  };
}
