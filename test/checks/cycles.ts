import { dirname, join } from 'node:path';
import { valueImports } from './purity.ts';
import type { SourceFile } from './sources.ts';

/** In an import cycle, whether a constant is initialized depends on which module is loaded first. */
export function cycleFindings(files: SourceFile[]): string[] {
  const texts = new Map(
    files.filter(({ path }) => path.startsWith('libs/members/')).map(({ path, text }) => [path, text]),
  );
  const done = new Set<string>();
  const visit = (path: string, trail: string[]): string[] => {
    if (trail.includes(path))
      return [`import cycle: ${[...trail.slice(trail.indexOf(path)), path].join(' → ')}`];
    if (done.has(path)) return [];
    done.add(path);
    return valueImports(texts.get(path) ?? '')
      .filter(({ target }) => target.startsWith('.'))
      .flatMap(({ target }) => visit(join(dirname(path), target), [...trail, path]));
  };
  return [...texts.keys()].flatMap((path) => visit(path, []));
}
