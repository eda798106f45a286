import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The entries of a Secret that is mounted here, byte for byte, as members and workers read them. None if it is not mounted. */
export function entriesIn(folder: string): Record<string, string> {
  if (!existsSync(folder)) return {};
  // Kubernetes puts the files into a hidden folder beside the links that lead to them.
  const names = readdirSync(folder).filter((name) => !name.startsWith('..'));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}
