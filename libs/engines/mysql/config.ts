import { digest, withoutPassword } from '../../sdk/internal/plan.ts';

/**
 * The `my.cnf` of a ConfigMap, which a member reads at each start. Its pod records the applied settings as
 * `settingsText`, so that a change can be detected and applied online. Pure.
 */

export const defaults = {
  // The default of 30 days fills the volume. A member that was down for longer is cloned.
  binlog_expire_logs_seconds: '259200',
  // Only a superuser could create triggers and functions. The binlog has rows, so they need not be deterministic.
  log_bin_trust_function_creators: 'ON',
  // By default 100 broken handshakes in a row block a host, and one address may be a whole node or a load balancer.
  max_connect_errors: '4294967295',
  // Group Replication rejects writes to tables without a primary key.
  sql_generate_invisible_primary_key: 'ON',
};

/** Controlled by the start script or the group. Never set online. */
const ours = /^(group_replication_|ssl_|(super_)?read_only$|server_id$|gtid_|enforce_gtid_|offline_mode$)/;

/** In the settings of a cluster with `spec.convertToInnodb`, whose start script has another default for `sql_mode`. */
export const convertingLine = '# converts to InnoDB\n';

const sourceLine = '# from ';
const restartLine = '# restarts for ';

/** The server options as `name=value`. A version-specific option is prefixed with its option group. */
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

/** If a pod records lines with this prefix, its member starts with them instead of the ConfigMap's file. */
export const fileLine = '#| ';

/** Converts the lines back to an option file. All get `loose_`, because some may have had it. */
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
 * What a pod records once all of `text` except `names` is applied. Those keep their old values. The pending restart is
 * tied to this exact text, so reverting the edit cancels it.
 */
export function appliedExcept(names: string[], text: string, before: string): string {
  if (names.length === 0) return text;
  const isKept = (line: string) => !line.startsWith('#') && names.includes(nameIn(line));
  const lines = [...linesOf(text).filter((line) => !isKept(line)), ...linesOf(before).filter(isKept)];
  return [...lines, `${restartLine}${digest(text)}: ${names.join(', ')}`, ''].join('\n');
}

/** Strips the password and restart markers. */
export const settingsIn = (text: string): string =>
  withoutPassword(text).replace(RegExp(`^${restartLine}.*\n`, 'm'), '');

const sourceOf = (text: string): string | undefined =>
  text.startsWith(sourceLine) ? text.slice(sourceLine.length, text.indexOf('\n')) : undefined;

/** Whether this text can be applied online. A pod is bound to the name of its ConfigMap. */
export const canApplyOnline = (text: string, before: string): boolean =>
  (sourceOf(before) ?? sourceOf(text)) === sourceOf(text) &&
  !before.includes(`\n${restartLine}${digest(text)}`);

/** An option can be given more than once. */
function valuesIn(text: string): Map<string, string[]> {
  const values = new Map<string, string[]>();
  for (const line of linesOf(text).filter((each) => !each.startsWith('#'))) {
    const name = nameIn(line);
    values.set(name, [...(values.get(name) ?? []), line.slice(name.length + 1)]);
  }
  return values;
}

/** Each option with its last value. */
export const optionsIn = (text: string): Map<string, string> =>
  new Map([...valuesIn(text)].map(([name, values]) => [name, values.at(-1) ?? '']));

export interface SettingsChange {
  /** `null` resets a variable to MySQL's default. */
  values: Record<string, string | null>;
  /** Options that cannot be set online. */
  restartFor: string[];
}

/**
 * A pod that records no ConfigMap needs no change: either it will be recreated with one, or it is from an earlier
 * release and read the file at startup.
 */
export function changeBetween(before: string, text: string): SettingsChange {
  if (sourceOf(before) === undefined) return { values: {}, restartFor: [] };
  const [had, wanted] = [valuesIn(before), valuesIn(text)];
  const changed = [...new Set([...had.keys(), ...wanted.keys()])]
    .filter((name) => had.get(name)?.join('\n') !== wanted.get(name)?.join('\n'))
    .sort();
  // Only the start script knows these defaults. The size follows the memory limit.
  const computed = ['innodb_buffer_pool_size', ...(text.includes(convertingLine) ? ['sql_mode'] : [])];
  const isComputed = (name: string) => computed.includes(name) && !wanted.has(name);
  const isVariable = (name: string) => /^[a-z0-9_]+$/.test(name) && !ours.test(name) && !isComputed(name);
  const valueFor = (name: string) =>
    wanted.get(name)?.at(-1) ?? (defaults as Record<string, string>)[name] ?? null;
  return {
    values: Object.fromEntries(changed.filter(isVariable).map((name) => [name, valueFor(name)])),
    restartFor: changed.filter((name) => !isVariable(name)),
  };
}

/** The variables that a pod's recorded settings give a value. A version-specific group or an include may override any. */
export const variablesIn = (text: string): SettingsChange['values'] =>
  /^[[!]/m.test(text) ? {} : changeBetween(`${sourceLine}\n`, text).values;
