import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { Stage } from '../stage.ts';

/**
 * The files in this folder have exactly the fields and values of the archived coreos etcd-operator's examples. Creates
 * one as its guides describe, filling in each `<placeholder>`.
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
