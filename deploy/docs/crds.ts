import { crdOf } from '../../libs/kube/crd.ts';
import type { ResourceDefinition } from '../../libs/kube/definition.ts';
import { anchorOf, code, page, table } from './markdown.ts';

/** The part of an OpenAPI schema that is read here. */
interface Schema {
  type?: string;
  description?: string;
  default?: unknown;
  enum?: unknown[];
  required?: string[];
  properties?: Record<string, Schema>;
  items?: Schema;
}

const titleOf = ({ kind, group }: ResourceDefinition): string => `${kind} (${group})`;

/** docs/reference/crds.md. A nested field that several kinds share is spelled out once. Pure. */
export function crdsMarkdown(definitions: ResourceDefinition[]): string {
  const firstSeen = new Map<string, ResourceDefinition>();

  function rowsOf(definition: ResourceDefinition, parent: Schema, prefix: string): string[][] {
    return Object.entries(parent.properties ?? {}).flatMap(([name, field]) => {
      const path = `${prefix}${name}${field.items ? '[]' : ''}`;
      const inner = field.items ?? field;
      const isRequired = parent.required?.includes(name) && field.default === undefined;
      const row = (more = '') => [
        code(path),
        `${typeOf(field)}${isRequired ? ', required' : ''}`,
        field.default === undefined ? '' : code(JSON.stringify(field.default)),
        `${field.description ?? ''}${more}`,
      ];
      if (!inner.properties) return [row()];
      const shape = path + JSON.stringify(inner.properties);
      const first = firstSeen.get(shape);
      if (first) return [row(` Fields: as in [${first.kind}](#${anchorOf(titleOf(first))}).`)];
      firstSeen.set(shape, definition);
      return [row(), ...rowsOf(definition, inner, `${path}.`)];
    });
  }

  return page(
    "the CRDs' schemas",
    'Custom resources',
    'All kinds are namespaced. `kubectl explain KIND.spec` prints the same descriptions.',
    table(
      ['Kind', 'apiVersion', 'Names in kubectl'],
      definitions.map((each) => [
        `[${each.kind}](#${anchorOf(titleOf(each))})`,
        code(`${each.group}/${each.version}`),
        [...new Set([each.plural, each.singular, ...each.shortNames])].map(code).join(', '),
      ]),
    ),
    ...definitions.flatMap((definition) => {
      const { spec = {}, status = {} } = schemaOf(definition).properties ?? {};
      const rows = [...rowsOf(definition, spec, 'spec.'), ...rowsOf(definition, status, 'status.')];
      return [
        `## ${titleOf(definition)}`,
        definition.description,
        table(['Field', 'Type', 'Default', 'Description'], rows),
      ];
    }),
  );
}

function schemaOf(definition: ResourceDefinition): Schema {
  const { versions } = crdOf(definition)['spec'] as { versions: [{ schema: { openAPIV3Schema: Schema } }] };
  return versions[0].schema.openAPIV3Schema;
}

function typeOf({ type = 'any', enum: values, items }: Schema): string {
  if (values) return values.map((value) => code(String(value))).join(', ');
  return items ? `list of ${typeOf(items)}` : type;
}
