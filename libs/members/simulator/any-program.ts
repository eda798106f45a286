import type { Answer } from '../../reconciler/contract.ts';
import type { SeededSimulator } from './forecast.ts';
import type { Process } from './node.ts';

/** Simulates a program that just starts and becomes ready. `likeness` connects to one of the running members. */
export function anyProgram<Value, Client>(
  likeness?: (process: Process, running: Process[]) => Client,
): SeededSimulator<Answer<Value>> & { connect(ip: string): Client } {
  let processes: Process[] = [];
  return {
    start(process) {
      processes.push(process);
      return undefined;
    },
    isReady: () => true,
    tick(running) {
      processes = [...running];
    },
    diskOf: (name, answers) => (answers[name]?.ok ? {} : undefined),
    connect(ip) {
      const process = processes.find((each) => each.ip === ip && each.hiddenTicks === 0);
      if (!likeness || !process) throw new Error(`no answer from ${ip}`);
      return likeness(process, processes);
    },
  };
}
