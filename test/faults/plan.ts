import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import { actions, checks } from './words.ts';

/** An action or check with its arguments, e.g. `scale: {size: 3}`. */
export interface Phrase {
  word: string;
  given: unknown;
}

/** A phrase is an object with one field, or just the name if it has no arguments. */
const phraseOf = (vocabulary: Record<string, { given: z.ZodType }>, kind: string) =>
  z.union([z.string(), z.record(z.string(), z.unknown())]).transform((text, context): Phrase => {
    const [[word, given] = ['', {}], ...more] =
      typeof text === 'string' ? [[text, {}] as const] : Object.entries(text);
    const known = vocabulary[word];
    if (known === undefined || more.length > 0) {
      const words = Object.keys(vocabulary).join(', ');
      context.addIssue(`${JSON.stringify(text)} is not one ${kind}; there are ${words}`);
      return z.NEVER;
    }
    const read = known.given.safeParse(given ?? {});
    if (read.success) return { word, given: read.data };
    context.addIssue(`${word}: ${z.prettifyError(read.error)}`);
    return z.NEVER;
  });

/** The faults at each write: the worker is killed just before or after it, or stopped before it. */
export const strikes = ['kill-before', 'kill-after', 'stop-before'] as const;
export type StrikeKind = (typeof strikes)[number];

export const planSchema = z.strictObject({
  /** The file's name. */
  name: z.string().regex(/^[a-z0-9-]+$/),
  /** What it shows, in a sentence. */
  about: z.string(),
  /** Runs in the release tests too. */
  quick: z.boolean().default(false),
  /** The actions, in order; see `actions/`. */
  steps: z.array(phraseOf(actions, 'action')).min(1),
  /** Invariants in addition to those of every case; see `checks/`. */
  holds: z.array(phraseOf(checks, 'check')).default([]),
  /** Makes a case of every write: see `run/sweep.ts`. */
  sweep: z
    .strictObject({
      each: z.array(z.enum(strikes)).min(1),
      /** At least as many as the longest scenario has writes. */
      writes: z.int().min(1),
      /** Only these writes, e.g. for a quick part of it. */
      only: z.array(z.int().min(1)).optional(),
    })
    .optional(),
});

export type Plan = z.infer<typeof planSchema>;

/** Throws if the plan is invalid. */
export function readPlan(path: string): Plan {
  const read = planSchema.safeParse(parse(readFileSync(path, 'utf8')));
  if (read.success) return read.data;
  throw new Error(`${path}: ${z.prettifyError(read.error)}`);
}
