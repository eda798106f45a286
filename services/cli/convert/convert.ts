import { withWaiversOfSource } from '../../../libs/controllers/defaults/complete.ts';
import { engineOf } from '../../../libs/engines/index.ts';
import { operators } from '../../../libs/engines/other-operators.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { groupOf, type KubeObject } from '../../../libs/kube/object.ts';
import { Fields, type LeftOut } from '../../../libs/members/convert/fields.ts';
import { commonEffects, type Kind, type Operator } from '../../../libs/members/convert/operator.ts';
import { nameProblem } from '../../../libs/members/names.ts';
import { validSpec } from './valid-spec.ts';

/** Turns other operators' resources into Quorate's. Each field is translated, or is listed as left out. Pure. */

export interface ConvertOptions {
  /** For resources that name none. */
  namespace: string;
  isLive: boolean;
  /** Only the clusters of these names. Empty for all. */
  only: string[];
  name?: string | undefined;
  version?: string | undefined;
}

export interface Conversion {
  /** Such as `Cluster/shop of CloudNativePG`. */
  from: string;
  manifest: KubeObject;
  notes: string[];
  leftOut: LeftOut[];
}

const isOf = ({ apiVersion, kind }: KubeObject, type: Kind): boolean =>
  kind === type.kind && groupOf(String(apiVersion)) === type.group;

function convertCluster(
  operator: Operator,
  object: KubeObject,
  all: KubeObject[],
  options: ConvertOptions,
): Conversion & { used: KubeObject[] } {
  const engine = engineOf(operator.engine);
  if (!engine) throw new QuorateError('CONFIG_INVALID', `there is no engine ${operator.engine}`);
  const { name, namespace = options.namespace } = object.metadata;
  // The same name would collide with the pods, Services and Secrets of the old cluster.
  const newName = options.name ?? `${name}-${name.endsWith('cluster') ? 'new' : 'cluster'}`;
  const problem = nameProblem(newName, ['primary', 'replica']);
  if (problem) throw new QuorateError('MANIFEST_INVALID', `${problem}. Choose another name with --name`);
  const cluster = new Fields(object);
  const parts = all
    .filter(({ metadata }) => (metadata.namespace ?? options.namespace) === namespace)
    .map((each) => ({ object: each, fields: new Fields(each) }))
    .filter((part) =>
      operator.parts.some((kind) => isOf(part.object, kind) && kind.belongsTo(part.fields, cluster)),
    );
  const notes = new Set<string>();
  const translated = operator.translate({
    ...{ cluster, name, namespace, newName, isLive: options.isLive, version: options.version },
    partsOf: (kind) => parts.filter((part) => part.object.kind === kind).map(({ fields }) => fields),
    note: (text) => void notes.add(text),
    refuse(why) {
      throw new QuorateError('MANIFEST_INVALID', `${object.kind}/${name}: ${why}`);
    },
  });
  const { resource } = engine;
  const { spec, refused } = validSpec(resource.spec, translated);
  const ofVersion = options.version !== undefined && refused.find(({ field }) => field === 'spec.version');
  if (ofVersion)
    throw new QuorateError('MANIFEST_INVALID', `--to-version ${options.version}: ${ofVersion.why}`);
  const effects = [...operator.effects, ...commonEffects];
  return {
    from: `${object.kind}/${name} of ${operator.title}`,
    manifest: {
      ...{ apiVersion: `${resource.group}/${resource.version}`, kind: resource.kind },
      metadata: { name: newName, ...(object.metadata.namespace !== undefined && { namespace }) },
      spec: withWaiversOfSource(resource, spec),
    },
    notes: [...notes],
    leftOut: [
      ...[cluster, ...parts.map(({ fields }) => fields)].flatMap((fields) => fields.leftOut(effects)),
      ...refused.map(({ field, why }) => ({
        ...{ resource: `${resource.kind}/${newName}`, field },
        effect: `Quorate does not take it (${why}), so its default applies, or the entry is missing`,
      })),
    ],
    used: [object, ...parts.map((part) => part.object)],
  };
}

const titleOf = (document: unknown): string =>
  `${Object(document).kind ?? 'a document without a kind'}/${Object(Object(document).metadata).name ?? 'without a name'}`;

/** `skipped`: the documents that belong to no converted cluster. */
export function convert(
  documents: unknown[],
  options: ConvertOptions,
): { conversions: Conversion[]; skipped: string[] } {
  const objects = documents.filter(
    (each): each is KubeObject => typeof Object(Object(each).metadata).name === 'string',
  );
  const clusters = objects
    .filter(({ metadata }) => options.only.length === 0 || options.only.includes(metadata.name))
    .flatMap((object) =>
      operators.filter(({ cluster }) => isOf(object, cluster)).map((operator) => ({ operator, object })),
    );
  const missing = options.only.filter(
    (name) => !clusters.some(({ object }) => object.metadata.name === name),
  );
  if (clusters.length === 0 || missing.length > 0) {
    const kinds = operators.map(({ title, cluster }) => `${cluster.kind} of ${title}`).join(', ');
    const found = documents.filter((each) => each !== null).map(titleOf);
    const instead =
      found.length > 0 ? `${found.slice(0, 5).join(', ')}${found.length > 5 ? ' and more' : ''}` : 'nothing';
    throw new QuorateError(
      'NOT_FOUND',
      `there is no cluster ${missing.length > 0 ? missing.join(', ') : 'to convert'} among these kinds: ${kinds}. Found: ${instead}`,
    );
  }
  if (options.name !== undefined && clusters.length > 1)
    throw new QuorateError(
      'CONFIG_INVALID',
      `--name is for one cluster, and there are ${clusters.length}: name the one to convert`,
    );
  const converted = clusters.map(({ operator, object }) =>
    convertCluster(operator, object, objects, options),
  );
  const used = new Set<unknown>(converted.flatMap((each) => each.used));
  return {
    conversions: converted.map(({ used: _, ...conversion }) => conversion),
    skipped:
      options.only.length > 0
        ? []
        : documents.filter((each) => each !== null && !used.has(each)).map(titleOf),
  };
}
