import { withoutPassword } from '../../members/auth/password.ts';
import { digest } from '../../reconciler/digest.ts';

/**
 * The settings in the `my.cnf` of a ConfigMap. A member reads that file whenever it starts. Its pod notes which settings it has, in the form
 * of `settingsText`, so that a change of the file can be told and brought to the running server. Pure.
 */

/** What counts unless the file says otherwise. */
export const defaults = {
  // By default they stay for 30 days, and fill the volume. Who was away for longer copies all data.
  binlog_expire_logs_seconds: '259200',
  // By default 100 broken handshakes in a row block a host, and one address may be a whole node or a load balancer.
  max_connect_errors: '4294967295',
  // A group takes no writes to tables without a primary key.
  sql_generate_invisible_primary_key: 'ON',
};

/** What the start of a member or its group decides. No running server is told of these. */
const ours = /^(group_replication_|ssl_|(super_)?read_only$|server_id$|gtid_|enforce_gtid_|offline_mode$)/;

const sourceLine = '# from ';
const restartLine = '# restarts for ';

/** The lines of the file that are for the server, as `name=value`. What only some versions read has its group before its name. */
export function serverLines(file: string): string[] {
  let group = 'mysqld';
  return file.split('\n').flatMap((raw) => {
    const line = raw.trim();
    if (line === '' || /^[#;]/.test(line)) return [];
    if (line.startsWith('!')) return `${line}=`;
    if (line.startsWith('[')) group = line.slice(1, line.indexOf(']')).trim().toLowerCase();
    if (line.startsWith('[') || !/^(mysqld(-[\d.]+)?|server)$/.test(group)) return [];
    const [, name = '', given] = /^([^=#]*)(?:=(.*))?/.exec(line) ?? [];
    const [, , quoted, plain = ''] = /^\s*(?:(['"])(.*)\1|([^#]*))/.exec(given ?? 'ON') ?? [];
    const variable = name
      .trim()
      .replaceAll('-', '_')
      .replace(/^loose_/, '');
    return `${group.includes('-') ? `[${group}]` : ''}${variable}=${quoted ?? plain.trim()}`;
  });
}

export const settingsText = (configMap: string, lines: string[]): string =>
  [`${sourceLine}${configMap}`, ...lines, ''].join('\n');

/** Where a pod notes lines that begin so, its member starts with these in place of the ConfigMap's file. */
export const fileLine = '#| ';

/** These lines as an option file again. All are `loose_`, as some may have been. */
export function insteadOfFile(lines: string[]): string {
  const file = lines.flatMap((line) => {
    if (line.startsWith('!')) return line.slice(0, -1);
    const [, group = '[mysqld]', name, value = ''] = /^(\[.*?\])?([^=]*)=(.*)$/.exec(line) ?? [];
    const quote = value.includes('"') ? "'" : '"';
    return [group, `loose_${name}=${quote}${value}${quote}`];
  });
  return ['[mysqld]', ...file].map((line) => `${fileLine}${line}\n`).join('');
}

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line !== '');

const nameIn = (line: string): string => line.slice(0, line.indexOf('='));

/**
 * What a pod notes whose server has taken all of the text but these. It has them as before, and restarts for that very text: an edit that is
 * taken back costs no restart.
 */
export function takenBut(names: string[], text: string, before: string): string {
  if (names.length === 0) return text;
  const isKept = (line: string) => !line.startsWith('#') && names.includes(nameIn(line));
  const lines = [...linesOf(text).filter((line) => !isKept(line)), ...linesOf(before).filter(isKept)];
  return [...lines, `${restartLine}${digest(text)}: ${names.join(', ')}`, ''].join('\n');
}

/** The settings alone, of what a pod notes. */
export const settingsIn = (text: string): string =>
  withoutPassword(text).replace(RegExp(`^${restartLine}.*\n`, 'm'), '');

const sourceOf = (text: string): string | undefined =>
  text.startsWith(sourceLine) ? text.slice(sourceLine.length, text.indexOf('\n')) : undefined;

/** Whether a running server may be told this text. A pod is bound to the name of its ConfigMap. */
export const takes = (text: string, before: string): boolean =>
  (sourceOf(before) ?? sourceOf(text)) === sourceOf(text) &&
  !before.includes(`\n${restartLine}${digest(text)}`);

/** Each name with all its values: some are given more than once. */
function valuesIn(text: string): Map<string, string[]> {
  const values = new Map<string, string[]>();
  for (const line of linesOf(text).filter((each) => !each.startsWith('#'))) {
    const name = nameIn(line);
    values.set(name, [...(values.get(name) ?? []), line.slice(name.length + 1)]);
  }
  return values;
}

export interface SettingsChange {
  /** By name; `null`: it is MySQL's default again. */
  values: Record<string, string | null>;
  /** These are no variables that a running server may be told of. */
  restartFor: string[];
}

/** A pod that notes no ConfigMap is made again to get one. Or an earlier Quorate has made it, and it has read the file when it started. */
export function changeBetween(before: string, text: string): SettingsChange {
  if (sourceOf(before) === undefined) return { values: {}, restartFor: [] };
  const [had, wanted] = [valuesIn(before), valuesIn(text)];
  const changed = [...new Set([...had.keys(), ...wanted.keys()])]
    .filter((name) => had.get(name)?.join('\n') !== wanted.get(name)?.join('\n'))
    .sort();
  const isVariable = (name: string) => /^[a-z0-9_]+$/.test(name) && !ours.test(name);
  const valueFor = (name: string) =>
    wanted.get(name)?.at(-1) ?? (defaults as Record<string, string>)[name] ?? null;
  return {
    values: Object.fromEntries(changed.filter(isVariable).map((name) => [name, valueFor(name)])),
    restartFor: changed.filter((name) => !isVariable(name)),
  };
}
