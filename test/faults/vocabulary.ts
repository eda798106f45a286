import type { z } from 'zod';
import type { Scene } from './run/scene.ts';

/** A plan step that acts on a cluster, on Quorate, or on their infrastructure. */
export interface Action {
  /** The schema of its arguments. */
  given: z.ZodType;
  run(scene: Scene, given: unknown): Promise<void>;
}

/** An invariant of a plan. */
export interface Check {
  given: z.ZodType;
  /** Called before the first step. The returned function is called after the last, and throws on a violation. */
  begin(scene: Scene, given: unknown): () => Promise<void> | void;
}

export const action = <Given extends z.ZodType>(
  given: Given,
  run: (scene: Scene, given: z.output<Given>) => Promise<void>,
): Action => ({ given, run: (scene, value) => run(scene, given.parse(value)) });

export const check = <Given extends z.ZodType>(
  given: Given,
  begin: (scene: Scene, given: z.output<Given>) => () => Promise<void> | void,
): Check => ({ given, begin: (scene, value) => begin(scene, given.parse(value)) });
