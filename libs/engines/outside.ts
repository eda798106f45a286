import { registerHooks } from 'node:module';
import { extname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { z } from 'zod';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import type { Engine } from '../reconciler/contract.ts';
import { sourceOf } from '../sdk/moved.ts';

const callable = z.custom((value) => typeof value === 'function', 'must be a function');
const word = z.string().regex(/^[a-z][a-z0-9]*$/);

/** Catches at startup what would otherwise fail every reconcile. */
const exported = z.object({
  engine: z.object({
    name: word,
    version: z.number(),
    owned: z.array(z.unknown()),
    observe: callable,
    plan: callable,
    steps: z.record(z.string(), callable),
    resource: z.object({
      group: z.string(),
      version: z.string(),
      kind: z.string(),
      plural: word,
      spec: z.instanceof(z.ZodType),
      status: z.instanceof(z.ZodType),
    }),
  }),
});

const refusal = (detail: string, cause?: unknown) =>
  new QuorateError('CONFIG_INVALID', `QUORATE_ENGINES: ${detail}`, {}, cause);

/**
 * Loads a comma-separated list of packages or files, resolved from the working directory. Their `quorate/…` imports
 * resolve to the running Quorate. Throws CONFIG_INVALID.
 */
export async function outsideEngines(named = ''): Promise<Engine[]> {
  const names = named.split(',').flatMap((name) => name.trim() || []);
  if (names.length === 0) return [];
  const parentURL = pathToFileURL(`${process.cwd()}/`).href;
  registerHooks({
    resolve(specifier, context, next) {
      if (/^quorate(\/|$)/.test(specifier)) return next(ownModule(specifier), context);
      return next(specifier, context.parentURL === import.meta.url ? { ...context, parentURL } : context);
    },
  });
  return Promise.all(names.map(load));
}

/** In the npm package, the modules are compiled. */
function ownModule(specifier: string): string {
  const path = sourceOf(specifier);
  return new URL(`../../${path.replace(/\.ts$/, extname(import.meta.filename))}`, import.meta.url).href;
}

async function load(name: string): Promise<Engine> {
  // In the npm package, the compiler turns a relative import of `.ts` into one of `.js`.
  const specifier = name.startsWith('.') ? pathToFileURL(name).href : name;
  const module = await import(specifier).catch((error: unknown) => {
    throw refusal(`${name} cannot be loaded: ${messageOf(error)}`, error);
  });
  const problems = exported.safeParse(module).error?.issues ?? [];
  const report = problems.map(({ path, message }) => `${path.join('.')}: ${message}`);
  if (report.length > 0) throw refusal(`${name} exports no engine: ${report.join('; ')}`);
  return (module as { engine: Engine }).engine;
}

/** Throws CONFIG_INVALID if two engines share a name, kind or resource. */
export function checkDistinct(engines: readonly Engine[]): void {
  const names = engines.flatMap(({ name, resource: { group, kind, plural } }) => [
    `the name ${name}`,
    `the kind ${kind} of ${group}`,
    `the resource ${plural}.${group}`,
  ]);
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined) throw refusal(`two engines have ${twice}`);
}
