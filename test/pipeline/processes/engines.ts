import type { Engine } from '../../../libs/reconciler/contract.ts';
import { toyEngine } from '../engine/engine.ts';

/** The smallest engine and no other; with ALL_ENGINES the real ones too, for who measures what a process costs. */
export const engines: Engine[] = [
  toyEngine as Engine,
  ...(process.env['ALL_ENGINES'] ? (await import('../../../libs/engines/index.ts')).engines : []),
];
