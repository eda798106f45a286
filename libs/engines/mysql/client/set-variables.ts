import type { SettingsChange } from '../config.ts';
import { isMysqlError } from '../errors.ts';
import { driver } from './driver.ts';

/** How a running server is given settings of `my.cnf`. */

/** A file may say `16M` and `true`; a statement may not. */
export function literalOf(value: string | null): string {
  if (value === null) return 'DEFAULT';
  if (/^(-?\d+(\.\d+)?|true|false)$/i.test(value)) return value;
  const [, digits, unit = ''] = /^(\d+)([kmgtpe])$/i.exec(value) ?? [];
  if (digits === undefined) return driver().escape(value);
  return String(BigInt(digits) * 1024n ** BigInt('kmgtpe'.indexOf(unit.toLowerCase()) + 1));
}

/** MySQL's numbers for a variable that is read only, for one that it does not know, and for one of sessions alone. */
const readAtStart: unknown[] = [1238, 1193, 1228];

/**
 * Sets what the server takes while it runs: all of that or, where it refuses a value, nothing. Answers the names of the others.
 * `ask` runs a statement.
 */
export async function setVariables(
  ask: (sql: string) => Promise<unknown>,
  values: SettingsChange['values'],
): Promise<string[]> {
  const restartFor: string[] = [];
  // No table tells which variables are read only. Each gets the value that it has, and the server says so.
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
