import type { Schema } from './schema.ts';

/**
 * Bounds every text, list and map of a schema by what fits into `maxBytes` of JSON, unless it has a bound already. A value
 * without a type must be a scalar. A schema cannot bound the keys of a map, or the sum of its fields. Pure.
 */
export function withSizeBounds(schema: Schema, maxBytes: number): Schema {
  const bounded = (inner: Schema): Schema => withSizeBounds(inner, maxBytes);
  const { type, properties, items, additionalProperties: values } = schema;
  if (properties) {
    const fields = Object.entries(properties).map(([name, field]) => [name, bounded(field)]);
    return { ...schema, properties: Object.fromEntries(fields) };
  }
  if (items) {
    const shortestItem = items.type === 'string' ? '"",' : '0,';
    const maxItems = schema['maxItems'] ?? Math.floor(maxBytes / shortestItem.length);
    return { ...schema, maxItems, items: bounded(items) };
  }
  if (typeof values === 'object') {
    const maxProperties = schema['maxProperties'] ?? Math.floor(maxBytes / '"a":0,'.length);
    return { ...schema, maxProperties, additionalProperties: bounded(values) };
  }
  const maxLength = schema['maxLength'] ?? maxBytes;
  if (type === 'string') return schema.enum ? schema : { ...schema, maxLength };
  if (schema['x-kubernetes-int-or-string']) return { ...schema, maxLength };
  // Each of these applies only to a value of its own type.
  return type === undefined ? { ...schema, maxLength, maxItems: 0, maxProperties: 0 } : schema;
}
