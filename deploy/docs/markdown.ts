/** The parts of a generated page. Pure. */

export const page = (source: string, title: string, ...parts: string[]): string =>
  `${[`<!-- Generated from ${source} by "npm run generate". -->\n# ${title}`, ...parts].join('\n\n')}\n`;

export function table(head: string[], rows: string[][]): string {
  const line = (cells: string[]) => `| ${cells.map(cell).join(' | ')} |`;
  return [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}

/** Outside of code, a renderer would drop `<name>` as an HTML tag. */
const cell = (text: string): string =>
  text
    .replaceAll('|', '\\|')
    .replaceAll('\n', ' ')
    .replace(/`[^`]*`|</g, (found) => (found === '<' ? '\\<' : found));

export const code = (text: string): string => `\`${text}\``;

/** The anchor that GitHub gives a heading. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
