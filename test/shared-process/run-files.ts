import { describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';

/**
 * Runs test files in this process, one after the other, so that the engines are loaded and optimized once.
 * Each file is a suite, so its hooks stay its own. With `--test-isolation=none` they would apply to all files.
 */
export function runFiles(title: string, files: string[], fileTimeoutMs = 300_000): void {
  test(title, { timeout: files.length * fileTimeoutMs }, async () => {
    for (const file of files)
      await describe(file, { timeout: fileTimeoutMs }, () => import(pathToFileURL(file).href));
  });
}
