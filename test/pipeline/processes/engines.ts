import type { Engine } from '../../../libs/reconciler/contract.ts';
import { toyEngine } from '../engine/engine.ts';

/** Only the minimal engine. ALL_ENGINES adds the real ones, for resource measurements. */
export const engines: Engine[] = [
  toyEngine as Engine,
  ...(process.env['ALL_ENGINES'] ? (await import('../../../libs/engines/index.ts')).engines : []),
];
