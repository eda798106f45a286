import { cronOf } from '../backup/schedule-list.ts';
import type { World } from '../world.ts';

/**
 * When `spec.rotation.schedule` asks for a rotation. It counts from `notes.rotationScheduleFromMs`: when the schedule was added, or
 * the last rotation began. So missed times are made up for by one rotation. Pure.
 */
export function nextRotationMs({ shared, notes }: World): number | undefined {
  const fromMs = notes?.rotationScheduleFromMs;
  if (!shared?.rotation || fromMs === undefined) return undefined;
  return cronOf(shared.rotation)?.nextRun(new Date(fromMs))?.getTime();
}

export function rotationDueAtMs(world: World): number | undefined {
  const atMs = nextRotationMs(world);
  return atMs !== undefined && atMs > world.nowMs ? atMs : undefined;
}
