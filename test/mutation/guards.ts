import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';

export interface Guard {
  area: string;
  /** The test file, and the title of the test in it that must fail without the guard. */
  tests: string;
  title: string;
  file: string;
  /** An expression in `file`. Whitespace does not count. */
  code: string;
  replacement: string;
  /** From 1, if the file has the expression more than once. */
  occurrence: number | undefined;
}

export const root: string = join(import.meta.dirname, '../..');

export const read = (file: string): string => readFileSync(join(root, file), 'utf8');

const mutation = z.tuple([z.string(), z.coerce.string(), z.number().optional()]);
const groups = z.array(
  z.strictObject({ file: z.string(), tests: z.string(), guards: z.record(z.string(), mutation) }),
);
const areas = z.record(z.string(), groups).parse(parse(read('test/mutation/guards.yaml')));

export const guards: Guard[] = Object.entries(areas).flatMap(([area, ofArea]) =>
  ofArea.flatMap(({ file, tests, guards: listed }) =>
    Object.entries(listed).map(([title, [code, replacement, occurrence]]) => ({
      area,
      tests,
      title,
      file,
      code,
      replacement,
      occurrence,
    })),
  ),
);

/** The file's text without the guard. Throws unless exactly one place is meant. */
export function sourceWithout({ file, code, replacement, occurrence }: Guard): string {
  const source = read(file);
  const pattern = [...code.replace(/\s/g, '')].map(RegExp.escape).join('\\s*');
  const matches = [...source.matchAll(RegExp(pattern, 'g'))];
  const match = matches[(occurrence ?? 1) - 1];
  if (!match || (occurrence === undefined && matches.length > 1))
    throw new Error(`${file} has ${matches.length} times: ${code}`);
  return `${source.slice(0, match.index)}(${replacement})${source.slice(match.index + match[0].length)}`;
}
