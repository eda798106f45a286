import type { SettingsChange } from '../config.ts';
import { isMysqlError } from '../errors.ts';
import { driver } from './driver.ts';

/** Applies `my.cnf` settings to a running server. */

/** Option files accept values such as `16M`, which SET does not. */
export function literalOf(value: string | null): string {
  if (value === null) return 'DEFAULT';
  if (/^(-?\d+(\.\d+)?|true|false)$/i.test(value)) return value;
  const [, digits, unit = ''] = /^(\d+)([kmgtpe])$/i.exec(value) ?? [];
  if (digits === undefined) return driver().escape(value);
  return String(BigInt(digits) * 1024n ** BigInt('kmgtpe'.indexOf(unit.toLowerCase()) + 1));
}

/** The errors for a read-only, an unknown and a session-only variable. */
const readAtStart: unknown[] = [1238, 1193, 1228];

/** Sets the dynamic variables atomically: if one value is rejected, none is set. Returns the names of the others. */
export async function setVariables(
  ask: (sql: string) => Promise<unknown>,
  values: SettingsChange['values'],
): Promise<string[]> {
  const restartFor: string[] = [];
  // No table lists the read-only variables, so probe each by assigning its current value.
  for (const name of Object.keys(values)) {
    await ask(`SET GLOBAL ${name} = @@GLOBAL.${name}`).catch((error: unknown) => {
      if (!isMysqlError(error, 'MYSQL_REFUSED')) throw error;
      if (readAtStart.includes(error.fields['errno'])) restartFor.push(name);
    });
  }
  const assignments = Object.entries(values)
    .filter(([name]) => !restartFor.includes(name))
    .map(([name, value]) => `GLOBAL ${name} = ${literalOf(value)}`);
  if (assignments.length > 0) await ask(`SET ${assignments.join(', ')}`);
  return restartFor;
}
