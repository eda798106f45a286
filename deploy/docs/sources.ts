import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

/** Labels and error codes have no list at run time, so the reference finds them in the source. */

export interface Source {
  path: string;
  text: string;
}

/** A generated page, and the names that the source and its descriptions disagree on. */
export interface Reference {
  text: string;
  problems: string[];
}

const repository = join(import.meta.dirname, '../..');
const notShipped = /\.test\.ts$|\/(testing|sandbox|simulator|page)[/.]/;

export const readSources = (): Source[] =>
  globSync('{libs,services}/**/*.ts', { cwd: repository })
    .filter((path) => !notShipped.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(join(repository, path), 'utf8') }));

export const readDescriptions = <Shape>(file: string): Shape =>
  parse(readFileSync(join(import.meta.dirname, file), 'utf8'));

/** The first group of every match. */
export const namesIn = (sources: Source[], pattern: RegExp): string[] =>
  sources.flatMap(({ text }) => [...text.matchAll(pattern)].map(([, name = '']) => name));

export const engineOf = ({ path }: Source): string | undefined => /^libs\/engines\/([^/]+)\//.exec(path)?.[1];

/** `required` names need a description. A description needs a name that is `present`. */
export function mismatches(
  file: string,
  described: string[],
  required: string[],
  present = required,
): string[] {
  const lacking = (all: string[], some: string[]) => [...new Set(all).difference(new Set(some))];
  return [
    ...lacking(required, described).map((name) => `deploy/docs/${file}: describe ${name}`),
    ...lacking(described, present).map((name) => `deploy/docs/${file}: ${name} is not in the source`),
  ];
}
