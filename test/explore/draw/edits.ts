import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import type { Fields } from '../checks/objects.ts';
import type { Engine, Schema } from '../engines.ts';
import { companions, excusedFields, type Values, valuesFor } from './values.ts';

/** The edits of a spec, from its CRD. */

export interface Edit {
  field: string;
  spec: Fields;
  isBad: boolean;
}

export const isWithin = (field: string, path: string): boolean => `${field}.`.startsWith(`${path}.`);

/** Every field with its dotted path. A list is one field. */
export const fieldsOf = ({ properties = {} }: Schema, prefix = ''): [string, Schema][] =>
  Object.entries(properties).flatMap(([name, schema]): [string, Schema][] => [
    [prefix + name, schema],
    ...fieldsOf(schema, `${prefix}${name}.`),
  ]);

const drawnFields = ({ schema }: Engine): [string, Schema][] =>
  fieldsOf(schema).filter(([field]) => !Object.keys(excusedFields).some((path) => isWithin(field, path)));

function fromSchema(field: string, schema: Schema): Values {
  const { type, minimum = 0, maximum } = schema;
  if (schema.enum) return { good: schema.enum };
  if (type === 'boolean') return { good: [true, false].filter((value) => value !== schema.default) };
  if (type === 'integer')
    return {
      good: [Math.min(Number(schema.default ?? minimum) + 1, maximum ?? Infinity)],
      bad: [minimum - 1],
    };
  if (type === 'string' && /secret$/i.test(field)) return { bad: ['missing'] };
  if (schema.additionalProperties?.type === 'string')
    return { good: [{ 'example.com/team': 'shop' }], bad: [{ 'not a key': 'shop' }] };
  return {};
}

export function editsOf(engine: Engine): Edit[] {
  const values = valuesFor(engine);
  return drawnFields(engine).flatMap(([field, schema]) => {
    const { good = [], bad = [] } = values[field] ?? fromSchema(field, schema);
    const [, companion] = Object.entries(companions).find(([path]) => isWithin(field, path)) ?? [];
    return [...good, ...bad].map((value, index) => {
      const own = field.split('.').reduceRight((inner, name) => ({ [name]: inner }), value);
      const spec = mergePatch(companion?.spec, own, true) as Fields;
      return { field, spec, isBad: index >= good.length || companion?.isBad === true };
    });
  });
}

/** The fields that the explorer can neither draw nor excuse. */
export function undrawnFields(engine: Engine): string[] {
  const drawn = new Set(editsOf(engine).map(({ field }) => field));
  return drawnFields(engine)
    .filter(([field, schema]) => fieldsOf(schema).length === 0 && !drawn.has(field))
    .map(([field]) => field);
}
