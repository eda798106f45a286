import { escapeIdentifier, escapeLiteral } from './driver.ts';

/** The syntax of ALTER ROLE … SET. */

/** Their values are lists, whose elements are quoted one by one. */
const listSettings = /^(search_path|temp_tablespaces|(session|local)_preload_libraries)$/i;

export const settingName = (name: string): string => name.split('.').map(escapeIdentifier).join('.');

export function settingValue(name: string, value: string): string {
  if (!listSettings.test(name)) return escapeLiteral(value);
  const elements = value.match(/"(?:[^"]|"")*"|[^,\s]+/g) ?? [''];
  return elements
    .map((element) =>
      escapeLiteral(element.startsWith('"') ? element.slice(1, -1).replaceAll('""', '"') : element),
    )
    .join(', ');
}
