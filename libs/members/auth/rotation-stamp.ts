import type { KubeObject } from '../../kube/object.ts';
import type { LastRotation } from '../state/rotation.ts';
import { parseState, type StoredState, stateAnnotation } from '../state/stored.ts';

/**
 * A Secret with a generated password records the last rotation of its cluster that it has followed. So each rotation replaces the
 * password once, however often its steps are repeated.
 */

const annotation = 'quorate.io/rotated-at';

export const stampFor = (atMs: number | undefined): Record<string, string> =>
  atMs === undefined ? {} : { [annotation]: new Date(atMs).toISOString() };

export const hasMissed = (secret: KubeObject | undefined, rotation: LastRotation | undefined): boolean =>
  rotation !== undefined && !(Date.parse(secret?.metadata.annotations?.[annotation] ?? '') >= rotation.atMs);

export function rotationsIn(resource: KubeObject | undefined): Pick<StoredState, 'rotation' | 'rotated'> {
  const stored = parseState(resource?.metadata.annotations?.[stateAnnotation], Number.POSITIVE_INFINITY);
  return stored.state === 'recorded' ? stored.notes : {};
}
