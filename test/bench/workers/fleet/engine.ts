import { engine as postgres } from '../../../../libs/engines/postgres/index.ts';
import type { Engine } from '../../../../libs/reconciler/contract.ts';
import { connectThrough } from './wire.ts';

/** PostgreSQL's observation, planner and steps, with the simulated servers in place of its driver. */
export const engine = postgres.connectedTo(connectThrough(Number(process.env['FLEET_PORT']))) as Engine;
