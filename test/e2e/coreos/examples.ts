import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { Stage } from '../stage.ts';

/**
 * The files beside this one have the fields and values of the examples of the archived coreos etcd-operator, and no others. This creates
 * one as its guides say: with something in the place of each `<placeholder>`.
 */
export async function createExample(
  stage: Stage,
  name: string,
  values: Record<string, string> = {},
): Promise<void> {
  const text = await readFile(join(import.meta.dirname, `${name}.yaml`), 'utf8');
  const filled = text.replaceAll(/<([\w-]+)>/g, (placeholder, key: string) => values[key] ?? placeholder);
  await stage.feed('create', parse(filled));
}
