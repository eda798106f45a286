import { globSync, readFileSync } from 'node:fs';

export interface SourceFile {
  path: string;
  text: string;
}

/** Every TypeScript file of the project, by its path from the root. */
export const readSources = (): SourceFile[] => read('{libs,services,deploy,test}/**/*.{ts,tsx}');

/** The other shipped files, except docs: the chart, the image, styles. */
export const readShipped = (): SourceFile[] =>
  read('{libs,services,deploy}/**/{*.{yaml,tpl,txt,json,css,cjs},Dockerfile}', 'docker-compose.yml');

const read = (...patterns: string[]): SourceFile[] =>
  globSync(patterns)
    .sort()
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
