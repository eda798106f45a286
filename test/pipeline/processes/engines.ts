import type { Engine } from '../../../libs/reconciler/contract.ts';
import { toyEngine } from '../engine/engine.ts';
import { fatalToyEngine } from '../engine/fatal.ts';

/** Only the minimal engine. For benchmarks, ALL_ENGINES adds the real ones, and FLEET_PORT adds PostgreSQL with simulated servers. */
export const engines: Engine[] = [
  (process.env['FATAL_TOYS'] ? fatalToyEngine : toyEngine) as Engine,
  ...(process.env['ALL_ENGINES'] ? (await import('../../../libs/engines/index.ts')).engines : []),
  ...(process.env['FLEET_PORT'] ? [(await import('../../bench/workers/fleet/engine.ts')).engine] : []),
];
