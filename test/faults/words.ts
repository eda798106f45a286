import { apiFaults } from './actions/api-faults.ts';
import { blocked } from './actions/blocked.ts';
import { create } from './actions/create.ts';
import { cut } from './actions/cut.ts';
import { deleteCluster } from './actions/delete.ts';
import { lead } from './actions/lead.ts';
import { losePod } from './actions/lose-pod.ts';
import { ensure } from './actions/mend.ts';
import { release } from './actions/release.ts';
import { rest } from './actions/rest.ts';
import { sameEnd } from './actions/same-end.ts';
import { scale } from './actions/scale.ts';
import { setClock } from './actions/set-clock.ts';
import { settle } from './actions/settle.ts';
import { start } from './actions/start.ts';
import { strike } from './actions/strike.ts';
import { untilStruck } from './actions/until-struck.ts';
import { untouched } from './actions/untouched.ts';
import { upgrade } from './actions/upgrade.ts';
import { calm } from './checks/calm.ts';
import { membersUntouched } from './checks/members-untouched.ts';
import { served } from './checks/served.ts';
import type { Action, Check } from './vocabulary.ts';

/** The actions of plans. Each is documented at its implementation. */
export const actions: Record<string, Action> = {
  // Cluster changes.
  create,
  scale,
  upgrade,
  losePod,
  delete: deleteCluster,
  // Waits and comparisons.
  settle,
  blocked,
  rest,
  sameEnd,
  untouched,
  // Worker faults at a write.
  strike,
  untilStruck,
  release,
  // Worker and network faults.
  start,
  cut,
  mend: ensure,
  // API faults.
  apiFaults,
  // Members.
  lead,
  setClock,
};

export const checks: Record<string, Check> = { calm, membersUntouched, served };
