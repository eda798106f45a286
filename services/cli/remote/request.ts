import { stringify } from 'yaml';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { unansweredMs } from '../../../libs/inspect/fleet/ending.ts';
import type { ClusterKey } from '../../../libs/kube/key.ts';
import type { Kube } from '../../../libs/kube/kube.ts';
import {
  apiVersionOf,
  type KubeCondition,
  type KubeObject,
  type ResourceType,
} from '../../../libs/kube/object.ts';
import { wait } from '../../../libs/service/backoff.ts';
import { printable } from '../show/screen.ts';
import { assertQuorateRuns } from './connect.ts';

/** Creates a Backup or a Restore, and follows it. */

export interface RequestOptions {
  name?: string;
  dryRun?: true;
  wait: boolean;
}

export const requestExitCodes = 'Exit code: 0 complete, 1 failed or not started, 3 blocked.';

/** The default name ends in the time, and is short enough for the names of its pods. */
export function requestFor(
  type: ResourceType,
  { namespace, name }: ClusterKey,
  spec: object,
  given?: string,
): KubeObject {
  const time = new Date().toISOString().slice(0, 19).replaceAll(/[-:T]/g, '');
  const metadata = { name: given ?? `${name.slice(0, 32)}-${time}`, namespace };
  return { apiVersion: apiVersionOf(type), kind: type.kind, metadata, spec };
}

export async function submit(
  kube: Kube,
  type: ResourceType,
  request: KubeObject,
  options: RequestOptions,
): Promise<void> {
  if (options.dryRun) return console.log(stringify(request).trimEnd());
  if (options.wait) assertQuorateRuns();
  const made = await kube.create(type, request);
  console.log(`Created ${type.kind} ${made.metadata.namespace}/${made.metadata.name}`);
  if (options.wait) process.exitCode = await follow(kube, type, made, (line) => console.log(printable(line)));
}

interface RequestStatus {
  observedGeneration?: number;
  state?: string;
  size?: string;
  conditions?: KubeCondition[];
}

/** A failed read is repeated this often, so that a restart of the API server does not end a long wait. */
const readAttempts = 30;

/** Prints each change of its status until it ends or is blocked. Returns the exit code. */
export async function follow(
  kube: Pick<Kube, 'get'>,
  type: ResourceType,
  { metadata: { namespace, name, generation = 0 } }: KubeObject,
  say: (line: string) => void,
  everyMs = 1000,
  patienceMs = unansweredMs,
): Promise<number> {
  const deadlineMs = performance.now() + patienceMs;
  for (let last = '', failures = 0; ; await wait(everyMs)) {
    const request = await kube.get(type, namespace, name).catch((error: unknown) => {
      if (++failures >= readAttempts) throw error;
      return null;
    });
    if (request === null) continue;
    failures = 0;
    if (!request) throw new QuorateError('COMMAND_FAILED', `${type.kind} ${name} was deleted`);
    const { observedGeneration = generation } = (request['status'] ?? {}) as RequestStatus;
    // The status may be that of the spec before an edit.
    const isAnswered = request['status'] !== undefined && observedGeneration >= generation;
    if (!isAnswered && performance.now() >= deadlineMs) {
      say(`Quorate has not reacted to ${type.kind} ${name}, which stays in place. Check that it runs.`);
      return 3;
    }
    if (!isAnswered) continue;
    const { state, size, conditions = [] } = (request['status'] ?? {}) as RequestStatus;
    const holding = (wanted: string) =>
      conditions.find((each) => each.type === wanted && each.status === 'True');
    const blocked = holding('Blocked');
    const told = holding('Failed') ?? blocked ?? conditions.find((each) => each.type === 'Complete');
    const withSize = size && !told?.message?.includes(size) ? ` (${size})` : '';
    const line = told ? `${told === blocked ? 'Blocked' : state}: ${told.message}${withSize}` : last;
    if (line !== last) say(line);
    last = line;
    if (state === 'Complete') return 0;
    if (state === 'Failed') return 1;
    if (blocked) return 3;
  }
}
