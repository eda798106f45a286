/** The applier's error for the status, where no row and no statement may stand. Pure. */

/** The messages of these errors quote only names. */
const ofNames = [
  1007, 1008, 1032, 1049, 1050, 1051, 1054, 1060, 1061, 1091, 1146, 1298, 1304, 1305, 1396, 1449, 1451, 1452,
  13_146,
];

export function applierWords(errno: number, message: string): string {
  const words = message
    .replace(/^Worker \d+ failed executing transaction '[^']*'[^;]*; /, '')
    .replace(/^Error '(.*?)' on query\..*/s, '$1')
    .replace(/(, Error_code: | Query: ).*/s, '');
  // The first of several messages may be that of another error.
  const first = Number(/, Error_code: (\d+)/.exec(message)?.[1] ?? errno);
  return ofNames.includes(errno) && first === errno
    ? words
    : words.replace(/((?<!\w)['"]|: |(?<=value) ).*/s, ' …').replace('  …', ' …');
}
