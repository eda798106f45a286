import { engineNames } from '../../libs/engines/names.ts';
import type { SourceFile } from './sources.ts';

/**
 * Database-specific code stays in its engine's folder. Nothing else names a database, not even a comment, so adding or
 * changing one touches only that folder. Take examples from `libs/engines/names.ts`.
 */

/** Quorate itself runs on NATS and Redis, and an app is anything. */
const alsoOtherwise = new Set<string>(['nats', 'redis', 'app']);

const named = RegExp(engineNames.filter((name) => !alsoOtherwise.has(name)).join('|'), 'i');

/** These three as engines: their folders, their kinds, and what only their clusters have. */
const namedAsEngine =
  /engines\/(redis|nats|app)\b|\b[Rr]edises\b|Redis Cluster|(kind: '?|["`])(Redis|Nats|App)(["'`]|$)|\b[Aa]n App\b|\bApps\b/;

/** This code reaches neither the bus nor the queue. So NATS and Redis can only be engines in it. */
const withoutServers =
  /^(libs\/(members|controllers|reconciler|kube|store|certificates|sandbox)|services\/backup)\//;
const servers = /redis|\bnats/i;

/** Engines and their examples; tests, and what they use; what `npm run generate` makes of the list of engines. */
const mayName = [
  /^(libs\/engines|deploy\/examples)\//,
  /^test\/|\.test\.ts$|\/testing\//,
  /^deploy\/(.+\/)?(crds\/|manifests\/|_engines\.tpl$)/,
  /^deploy\/helm\/quorate\/monitoring\//,
];

export function nameFindings(files: SourceFile[]): string[] {
  return files
    .filter(({ path }) => !mayName.some((place) => place.test(path)))
    .flatMap(({ path, text }) => {
      const patterns = [named, namedAsEngine, ...(withoutServers.test(path) ? [servers] : [])];
      return text.split('\n').flatMap((line, index) => {
        const [found] = patterns.flatMap((pattern) => pattern.exec(line)?.[0] ?? []);
        return found ? [`${path}:${index + 1}: names ${found}, which only libs/engines may`] : [];
      });
    });
}
