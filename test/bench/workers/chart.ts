/** The chart of the manual's page, as SVG. Pure. */

export interface Series {
  label: string;
  /** One for each number of workers. An infinite one is left out. */
  values: number[];
  isReference?: true;
}

export interface Panel {
  title: string;
  series: Series[];
}

const size = { width: 400, height: 280, left: 44, right: 16, top: 56, bottom: 40 };
const colours = ['#1f6feb', '#1a7f37', '#bf3989'];
const grey = '#6e7781';

/** The distance of the grid lines: 1, 2 or 5 times a power of ten. */
function stepFor(most: number): number {
  const power = 10 ** Math.floor(Math.log10(most / 4));
  return ([1, 2, 5].find((factor) => most / (factor * power) <= 6) ?? 10) * power;
}

function panelOf({ title, series }: Panel, workers: readonly number[], offset: number): string[] {
  const most = Math.max(...series.flatMap(({ values }) => values.filter(Number.isFinite)));
  const step = stepFor(most);
  const top = Math.ceil(most / step) * step;
  const [left, right, bottom] = [
    offset + size.left,
    offset + size.width - size.right,
    size.height - size.bottom,
  ];
  const x = (count: number): number => Math.round(left + ((right - left) * count) / Math.max(...workers));
  const y = (value: number): number => Math.round(bottom - ((bottom - size.top) * value) / top);
  const text = (atX: number, atY: number, words: string | number, more = ''): string =>
    `<text x="${atX}" y="${atY}" ${more}>${words}</text>`;
  const grid = Array.from({ length: Math.round(top / step) + 1 }, (_, index) => index * step).flatMap(
    (value) => [
      `<path d="M${left} ${y(value)}H${right}" stroke="#d8dee4"/>`,
      text(left - 6, y(value) + 4, value, 'text-anchor="end"'),
    ],
  );
  const lines = series.flatMap(({ label, values, isReference }, index) => {
    const colour = isReference ? grey : colours[index];
    const points = workers.flatMap((count, at) =>
      Number.isFinite(values[at]) ? [[x(count), y(values[at] ?? 0)]] : [],
    );
    return [
      `<polyline points="${points.join(' ')}" fill="none" stroke="${colour}" stroke-width="2"${isReference ? ' stroke-dasharray="5 4"' : ''}/>`,
      ...(isReference
        ? []
        : points.map(([atX, atY]) => `<circle cx="${atX}" cy="${atY}" r="3" fill="${colour}"/>`)),
      text(left + 75 * index, 40, label, `fill="${colour}"`),
    ];
  });
  return [
    text(left, 20, title, 'font-weight="bold"'),
    ...grid,
    ...workers.map((count) => text(x(count), bottom + 16, count, 'text-anchor="middle"')),
    text((left + right) / 2, size.height - 6, 'Workers', 'text-anchor="middle"'),
    ...lines,
  ];
}

export const chartOf = (workers: readonly number[], panels: Panel[]): string =>
  [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${size.width * panels.length}" height="${size.height}" font-family="sans-serif" font-size="12" fill="#1f2328">`,
    `<title>${panels.map(({ title }) => title).join('. ')}</title>`,
    '<rect width="100%" height="100%" fill="#fff"/>',
    ...panels.flatMap((panel, index) => panelOf(panel, workers, index * size.width)),
    '</svg>\n',
  ].join('\n');
