/** The reason of a plan whose only work waits for a window of `spec.maintenance`. */
export const awaitingWindow = 'AwaitingMaintenanceWindow';

/** The same spec in an open window. */
export function withoutWindows<Spec>(spec: Spec): Spec {
  const { maintenance: _, ...rest } = spec as { maintenance?: unknown };
  return rest as Spec;
}

/** The phase of a cluster whose members start after `spec.stopped`. */
export const startingPhase = 'Starting';
