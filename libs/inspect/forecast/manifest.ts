import { createReadStream } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { messageOf, QuorateError } from '../../errors/catalogue.ts';
import type { ResourceDefinition } from '../../kube/definition.ts';
import { type ClusterKey, formatKey } from '../../kube/key.ts';
import type { KubeObject } from '../../kube/object.ts';
import { jsonOf, kubectlYaml } from '../../kube/yaml.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { kindMeantBy } from './misspelt.ts';

/** A custom resource as the user wrote it, and its engine. */
export interface Manifest {
  engine: Engine;
  key: ClusterKey;
  object: KubeObject;
  /** Objects that name this cluster, such as Users, and are applied with it. */
  related?: KubeObject[];
  /** The objects of its file, such as a ConfigMap that the cluster mounts. They are applied with it. */
  companions?: Companion[];
}

/** Without its content, because a forecast may be sent to Quorate's pod. */
export interface Companion {
  kind: string;
  metadata: { name: string };
}

/** A file may have a cluster's related objects without the cluster. */
export type Proposal = Omit<Manifest, 'object'> & Partial<Pick<Manifest, 'object'>>;

/**
 * Reads the custom resources of these engines from a YAML or JSON file, or from standard input for `-`. `others` names
 * the skipped documents. Throws MANIFEST_INVALID if the file is unreadable or has no such resource.
 */
export async function readManifests(
  file: string,
  namespace: string,
  engines: readonly Engine[],
): Promise<{ manifests: Manifest[]; others: string[] }> {
  return parseManifests(await readText(file), file, namespace, engines);
}

/** `file` is only used in errors. */
export function parseManifests(
  written: string,
  file: string,
  namespace: string,
  engines: readonly Engine[],
): { manifests: Manifest[]; others: string[] } {
  const objects = documentsIn(written, file).flatMap(itemsOf);
  const manifests = objects.flatMap((object) => manifestOf(object, namespace, engines));
  return { manifests, others: othersThan(manifests, objects, file, engines) };
}

/** All documents of a file, and the items of its lists. */
export const readDocuments = async (file: string): Promise<unknown[]> =>
  documentsIn(await readText(file), file).flatMap(itemsOf);

/** Like `readManifests`, and also reads the objects that name a cluster. */
export async function readProposals(
  file: string,
  namespace: string,
  engines: readonly Engine[],
): Promise<{ proposals: Proposal[]; others: string[] }> {
  const objects = await readDocuments(file);
  const proposals: Proposal[] = objects.flatMap((object) => manifestOf(object, namespace, engines));
  for (const object of objects as KubeObject[]) {
    const named = clusterNamedBy(object, namespace, engines);
    if (!named) continue;
    object.metadata.namespace ??= namespace;
    const proposal = proposals.find(({ key }) => formatKey(key) === formatKey(named.key)) ?? named;
    if (proposal === named) proposals.push(named);
    proposal.related ??= [];
    proposal.related.push(object);
  }
  const companions = objects.flatMap(companionOf);
  return {
    proposals: proposals.map((proposal) => ({ ...proposal, companions })),
    others: othersThan(proposals, objects, file, engines),
  };
}

function companionOf(object: unknown): Companion[] {
  const { kind, metadata } = Object(object) as Partial<KubeObject>;
  return kind && metadata?.name ? [{ kind, metadata: { name: metadata.name } }] : [];
}

/** Throws if nothing was taken. */
function othersThan(
  taken: Proposal[],
  objects: unknown[],
  file: string,
  engines: readonly Engine[],
): string[] {
  const known = new Set<unknown>(taken.flatMap(({ object, related = [] }) => [object, ...related]));
  const skipped = objects.filter((object) => object && !known.has(object));
  const others = skipped.map(nameOf);
  if (taken.length > 0) return others;
  const kinds = engines.map(({ resource }) => `${resource.kind} of ${resource.group}/${resource.version}`);
  const found = others.length > 0 ? `${file} has ${others.slice(0, 10).join(', ')}` : file;
  const [hint] = skipped.flatMap((object) => kindMeantBy(object, engines) ?? []);
  if (hint) throw new QuorateError('MANIFEST_INVALID', `${found}, and no cluster. ${hint}`);
  throw new QuorateError('MANIFEST_INVALID', `${found}: it holds no ${kinds.join(' and no ')} with a name`);
}

/** Larger files take minutes to parse. The API server limits an object to 3 MiB. */
const maxBytes = 8 << 20;

function documentsIn(written: string, file: string): unknown[] {
  try {
    return parseAllDocuments(written, kubectlYaml).map((document) => {
      if (document.errors[0]) throw document.errors[0];
      return jsonOf(document);
    });
  } catch (error) {
    throw new QuorateError('MANIFEST_INVALID', `${file}: ${messageOf(error)}`);
  }
}

async function readText(file: string): Promise<string> {
  try {
    const blocks: Buffer[] = [];
    let size = 0;
    for await (const block of file === '-' ? process.stdin : createReadStream(file)) {
      size += block.length;
      if (size > maxBytes) throw new Error(`${file}: it is larger than ${maxBytes >> 20} MiB`);
      blocks.push(block);
    }
    const bytes = Buffer.concat(blocks);
    // PowerShell writes UTF-16.
    const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8';
    return new TextDecoder(encoding).decode(bytes);
  } catch (error) {
    throw new QuorateError('MANIFEST_INVALID', messageOf(error));
  }
}

function nameOf(object: unknown): string {
  const { kind, metadata } = object as Partial<KubeObject>;
  return [kind, metadata?.name].join(' ');
}

const itemsOf = (object: unknown): unknown[] => {
  const { kind, items } = (object ?? {}) as { kind?: unknown; items?: unknown };
  return kind === 'List' && Array.isArray(items) ? items : [object];
};

export const isOfKind = (object: unknown, { group, version, kind }: ResourceDefinition): boolean =>
  Object(object).kind === kind &&
  Object(object).apiVersion === `${group}/${version}` &&
  typeof Object(object).metadata?.name === 'string';

function clusterNamedBy(
  object: KubeObject,
  present: string,
  engines: readonly Engine[],
): Proposal | undefined {
  for (const engine of engines) {
    const related = engine.related?.find(({ resource }) => isOfKind(object, resource));
    const name = related?.clusterOf(object);
    if (typeof name !== 'string') continue;
    const namespace = related?.namespaceOf?.(object) || (object.metadata.namespace ?? present);
    return { engine, key: { engine: engine.name, namespace, name } };
  }
  return undefined;
}

function manifestOf(object: unknown, presentNamespace: string, engines: readonly Engine[]): Manifest[] {
  const engine = engines.find(({ resource }) => isOfKind(object, resource));
  if (!engine) return [];
  const { metadata } = object as KubeObject;
  const namespace = metadata.namespace ?? presentNamespace;
  return [
    { engine, key: { engine: engine.name, namespace, name: metadata.name }, object: object as KubeObject },
  ];
}
