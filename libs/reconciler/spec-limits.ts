/** Above any realistic spec. A record holds the spec several times, and a bus message is limited to 1 MiB. */
const maxBytes = 64 * 1024;
/** Deeper than anything in the Kubernetes API, and well below the stack limit. */
const maxLevels = 100;

/** Whether recursing into this JSON could overflow the stack. */
export function isTooDeep(json: unknown, levels = maxLevels): boolean {
  return deepField(json, levels) !== undefined;
}

/**
 * Why a spec is rejected before parsing, with the field. The API server accepts objects too large or too deep to
 * record. `undefined` if the spec is usable. Pure.
 */
export function exceededLimit(spec: unknown): string | undefined {
  const deep = deepField(spec, maxLevels);
  if (deep !== undefined) return `${deep} is nested deeper than ${maxLevels} levels`;
  const bytes = bytesOf(spec);
  if (bytes <= maxBytes) return undefined;
  return `${largestField(spec)} makes the spec ${bytes} bytes long; the limit is ${maxBytes}`;
}

const bytesOf = (json: unknown): number => Buffer.byteLength(JSON.stringify(json) ?? '');

/** The path of the field, at most three levels down, below which something is too deep. */
function deepField(json: unknown, levels: number): string | undefined {
  const open: { value: unknown; level: number; path: string[] }[] = [
    { value: json, level: 0, path: ['spec'] },
  ];
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    const { value, level, path } = at;
    if (typeof value !== 'object' || value === null) continue;
    if (level === levels) return pathText(path);
    for (const [field, inner] of Object.entries(value))
      open.push({ value: inner, level: level + 1, path: path.length < 3 ? [...path, field] : path });
  }
  return undefined;
}

/** The path of the field, at most two levels down, that has most of the bytes. */
function largestField(spec: unknown): string {
  const path = ['spec'];
  let value = spec;
  while (path.length < 3 && typeof value === 'object' && value !== null) {
    const [largest] = Object.entries(value).sort(([, one], [, other]) => bytesOf(other) - bytesOf(one));
    if (largest === undefined) break;
    path.push(largest[0]);
    value = largest[1];
  }
  return pathText(path);
}

/** The field name itself can be too long. */
const pathText = (path: readonly string[]): string =>
  path.map((field) => (field.length > 100 ? `${field.slice(0, 100).toWellFormed()}…` : field)).join('.');
