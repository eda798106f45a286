import type { ResourceDefinition } from './definition.ts';
import { apiVersionOf, type KubeObject, labels, resourceTypes } from './object.ts';
import { structuralSchemaOf } from './schema.ts';
import { withSizeBounds } from './size-bounds.ts';

/** Generates a CRD from zod schemas. Deterministic. */
export function crdOf(definition: ResourceDefinition): KubeObject {
  const { group, version, kind, plural, singular, shortNames, printerColumns, scale } = definition;
  return {
    apiVersion: apiVersionOf(resourceTypes.customResourceDefinition),
    kind: resourceTypes.customResourceDefinition.kind,
    metadata: { name: `${plural}.${group}`, labels: { [labels.managedBy]: labels.managedByValue } },
    spec: {
      group,
      scope: 'Namespaced',
      names: {
        kind,
        listKind: `${kind}List`,
        plural,
        singular,
        shortNames,
        // Never `all`: `kubectl delete all --all` would then delete databases.
        categories: ['quorate'],
      },
      versions: [
        {
          name: version,
          served: true,
          storage: true,
          schema: { openAPIV3Schema: rootSchemaOf(definition) },
          subresources: { status: {}, ...(scale === undefined ? {} : { scale }) },
          additionalPrinterColumns: printerColumns,
        },
      ],
    },
  };
}

function rootSchemaOf(definition: ResourceDefinition): object {
  const { description, spec, maxSpecBytes, status, filledByQuorate = [] } = definition;
  const specSchema = structuralSchemaOf(spec);
  for (const field of filledByQuorate) delete specSchema.properties?.[field]?.default;
  return {
    description,
    type: 'object',
    required: ['spec'],
    properties: {
      apiVersion: {
        type: 'string',
        description: 'The group and version of the API that this object is written in.',
      },
      kind: { type: 'string', description: 'The kind of this object.' },
      metadata: { type: 'object' },
      spec: maxSpecBytes === undefined ? specSchema : withSizeBounds(specSchema, maxSpecBytes),
      // kstatus, with which Flux and `helm --wait` wait, takes a resource without a status for ready.
      status: { default: { observedGeneration: -1 }, ...structuralSchemaOf(status) },
    },
  };
}
