import { stringify } from 'yaml';
import type { Conversion } from './convert.ts';

/** The output of `quorate convert`: YAML that kubectl takes, with the report in its comments. Pure. */

const columns = 116;

/** A resource's own text must not end the comment. YAML 1.1 has more line breaks than \n. */
function comment(text: string, indent = ''): string[] {
  const words = text.replace(/[\p{Cc}\u2028\u2029]/gu, ' ');
  const lines = words.match(RegExp(`\\S.{0,${columns - indent.length}}(?=\\s|$)|\\S+`, 'g')) ?? [];
  return lines.map((line, index) => `# ${index > 0 ? ' '.repeat(indent.length) : indent}${line}`);
}

function documentOf({ from, manifest, notes, leftOut }: Conversion): string {
  const omissions = [...Map.groupBy(leftOut, ({ resource }) => resource)].flatMap(([resource, fields]) => [
    '#',
    ...comment(`Left out of ${resource}:`),
    ...[...Map.groupBy(fields, ({ effect }) => effect)].flatMap(([effect, same]) => [
      ...comment(same.map(({ field }) => field).join(', '), '- '),
      ...comment(`${effect}.`, '    '),
    ]),
  ]);
  const header = [
    ...comment(`Converted from ${from}.`),
    '#',
    '# To do, and what differs:',
    ...notes.flatMap((note) => comment(note, '- ')),
  ];
  // kubectl reads YAML 1.1, in which `on` is a boolean.
  return [
    ...header,
    ...omissions,
    stringify(manifest, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false }),
  ].join('\n');
}

export const yamlOf = (conversions: Conversion[]): string => conversions.map(documentOf).join('---\n');

export const summaryOf = ({ from, manifest, notes, leftOut }: Conversion): string =>
  `${from} is now ${manifest.kind}/${manifest.metadata.name}. Read its comments before you apply it: notes: ${notes.length}, fields left out: ${leftOut.length}.`;
