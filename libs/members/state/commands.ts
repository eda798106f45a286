import { z } from 'zod';

/** The annotations by which users give a cluster a command. The CLI writes the same ones. */
export const commandAnnotations = {
  /** A member's name. Quorate removes it when the switchover has ended. */
  switchoverTo: 'quorate.io/switchover-to',
  /** A time. From then on, members whose pods are older are restarted. */
  restartAt: 'quorate.io/restart-at',
  /** A time. Until then, a maintenance window is open. */
  maintenanceUntil: 'quorate.io/maintenance-until',
  /** `planned`, `forced` or `after:POSITION`. Quorate removes it when the promotion has ended. */
  promote: 'quorate.io/promote',
  /** `planned` or `discard`. Quorate removes it when the cluster is read-only. */
  demote: 'quorate.io/demote',
  /** The value that `Blocked` names. It allows one more cutover of a major upgrade. */
  retryCutover: 'quorate.io/retry-cutover',
  /** `planned` or `now`. Quorate removes it when the rotation of all credentials begins. */
  rotate: 'quorate.io/rotate',
  /** The same for the CA alone. */
  rotateCa: 'quorate.io/rotate-ca',
} as const;

/** Quorate writes how the last promotion or demotion ended. */
export const sourceResultAnnotation = 'quorate.io/source-result';

/** Quorate writes how the last requested switchover ended. */
export const switchoverResultAnnotation = 'quorate.io/switchover-result';

/** Quorate writes how the last rotation ended. */
export const rotationResultAnnotation = 'quorate.io/rotation-result';

export interface Commands {
  switchoverTo?: string;
  promote?: string;
  demote?: string;
  retryCutover?: string;
  rotate?: string;
  rotateCa?: string;
  restartAtMs?: number;
  maintenanceUntilMs?: number;
  /** The annotations whose value is not a time. */
  invalid?: string[];
}

const time = z.iso.datetime({ offset: true });

/** `undefined` if there is none. */
export function commandsIn(annotations: Record<string, string> = {}): Commands | undefined {
  const { switchoverTo, restartAt, maintenanceUntil, promote, demote, retryCutover, rotate, rotateCa } =
    commandAnnotations;
  // A pod's creation time has whole seconds.
  const msOf = (name: string): number | undefined =>
    time.safeParse(annotations[name]).success
      ? Math.ceil(Date.parse(annotations[name] ?? '') / 1000) * 1000
      : undefined;
  const [restartAtMs, maintenanceUntilMs] = [msOf(restartAt), msOf(maintenanceUntil)];
  const invalid = [restartAt, maintenanceUntil].filter(
    (name) => annotations[name] && msOf(name) === undefined,
  );
  const commands: Commands = {
    // No pod has a longer name.
    ...(annotations[switchoverTo] && { switchoverTo: annotations[switchoverTo].slice(0, 253) }),
    ...(annotations[promote] && { promote: annotations[promote].slice(0, 4096) }),
    ...(annotations[demote] && { demote: annotations[demote].slice(0, 16) }),
    ...(annotations[retryCutover] && { retryCutover: annotations[retryCutover].slice(0, 300) }),
    ...(annotations[rotate] && { rotate: annotations[rotate].slice(0, 16) }),
    ...(annotations[rotateCa] && { rotateCa: annotations[rotateCa].slice(0, 16) }),
    ...(restartAtMs !== undefined && { restartAtMs }),
    ...(maintenanceUntilMs !== undefined && { maintenanceUntilMs }),
    ...(invalid.length > 0 && { invalid }),
  };
  return Object.keys(commands).length > 0 ? commands : undefined;
}
