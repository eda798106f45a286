import type { KubeObject } from './object.ts';

/**
 * The pods of one engine have the same start scripts, of some 30 KiB, and the same `managedFields`. A list of thousands fits in
 * the heap only if its pods share those.
 */

const longText = 256;

/** Returns a function that replaces such parts of a pod by equal ones that it has seen before. */
export function sharePodParts(): (pod: KubeObject) => void {
  const seen = new Map<string, unknown>();
  function shared<Part>(text: string, part: Part): Part {
    if (!seen.has(text)) seen.set(text, part);
    return seen.get(text) as Part;
  }
  function shareTexts(json: unknown): void {
    if (typeof json !== 'object' || json === null) return;
    for (const [field, part] of Object.entries(json))
      if (typeof part === 'string' && part.length > longText) Object(json)[field] = shared(part, part);
      else shareTexts(part);
  }
  return ({ metadata, spec }) => {
    shareTexts(spec);
    for (const entry of (metadata.managedFields ?? []) as { fieldsV1?: object }[])
      if (entry.fieldsV1) entry.fieldsV1 = shared(`fields ${JSON.stringify(entry.fieldsV1)}`, entry.fieldsV1);
  };
}
