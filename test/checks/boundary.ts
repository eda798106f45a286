import { dirname, join } from 'node:path';
import recorded from './deep-imports.json' with { type: 'json' };
import type { SourceFile } from './sources.ts';

/** An engine imports only its own folder and the SDK. One in deep-imports.json may keep that many deep imports. */

const sdk = /^libs\/sdk\/(engine|plan|testing\/index)\.ts$/;
const deep = /^libs\/(reconciler\/|members\/(?!(index|runtime)\.ts))/;
const isTest = /\.test\.ts$|\/testing\//;

const importsOf = (files: SourceFile[]): { engine: string; path: string; imported: string }[] =>
  files.flatMap(({ path, text }) => {
    const engine = /^libs\/engines\/(?!testing\/)([^/]+)\//.exec(path)?.[1];
    if (engine === undefined) return [];
    return [...text.matchAll(/\b(?:from |import[ (])'(\.[^']+)'/g)]
      .map(([, target = '']) => ({ engine, path, imported: join(dirname(path), target) }))
      .filter(({ imported }) => !imported.startsWith(`libs/engines/${engine}/`) && !sdk.test(imported));
  });

export const countDeepImports = (files: SourceFile[], name: string): number =>
  importsOf(files).filter(
    ({ engine, path, imported }) => engine === name && !isTest.test(path) && deep.test(imported),
  ).length;

export const boundaryFindings = (
  files: SourceFile[],
  limits: Record<string, number> = recorded,
): string[] => [
  ...importsOf(files)
    .filter(({ engine }) => !(engine in limits))
    .map(({ path, imported }) => `${path}: import ${imported} through libs/sdk`),
  ...Object.entries(limits).flatMap(([engine, limit]) => {
    const count = countDeepImports(files, engine);
    return count > limit
      ? `libs/engines/${engine}: ${count} deep imports, and ${limit} are allowed: import through libs/sdk`
      : [];
  }),
];
