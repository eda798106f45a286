import { badRequest } from '../status.ts';

/** Deeper than any real object, but safe from stack overflow. */
const maxDepth = 500;

/**
 * The paths of duplicate fields, e.g. `spec.size`, which parsing would hide. Throws BadRequest on excessive nesting or
 * a field name reserved by JavaScript. The text must be valid JSON.
 */
export function duplicateFields(text: string): string[] {
  const doubled: string[] = [];
  /** The stack of open objects and lists; a list has no fields. */
  const open: { fields: Set<string> | undefined; field: string; index: number }[] = [];
  let last = '';
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}[\],:]/g)) {
    const at = open.at(-1);
    if (token === '{' || token === '[') {
      if (open.length === maxDepth)
        throw badRequest(`exceeded max depth: ${maxDepth} levels are served here`);
      open.push({ fields: token === '{' ? new Set() : undefined, field: '', index: 0 });
    } else if (token === '}' || token === ']') open.pop();
    else if (token === ',' && at) at.index++;
    else if (token === ':' && at?.fields) {
      at.field = JSON.parse(last) as string;
      if (at.field === '__proto__') throw badRequest('a field named "__proto__" is not served here');
      if (at.fields.has(at.field)) doubled.push(pathOf(open));
      at.fields.add(at.field);
    }
    last = token;
  }
  return doubled;
}

const pathOf = (open: { fields: Set<string> | undefined; field: string; index: number }[]): string =>
  open.reduce((path, { fields, field, index }) => {
    if (fields === undefined) return `${path}[${index}]`;
    return path === '' ? field : `${path}.${field}`;
  }, '');
