import { basename } from 'node:path';
import type { SourceFile } from './sources.ts';

/** Files are split by subject, so grab-bag names are not allowed. */
const grabBags = /^(utils?|helpers?|common|misc|shared)\.ts$/;

export const placeFindings = (files: SourceFile[]): string[] =>
  files
    .filter(({ path }) => grabBags.test(basename(path)))
    .map(({ path }) => `${path}: name the one subject it has`);
