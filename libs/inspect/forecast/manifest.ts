import { createReadStream } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { messageOf, QuorateError } from '../../errors/catalogue.ts';
import type { ClusterKey } from '../../kube/key.ts';
import type { KubeObject } from '../../kube/object.ts';
import { jsonOf, kubectlYaml } from '../../kube/yaml.ts';
import type { Engine } from '../../reconciler/contract.ts';

/** A custom resource as the user wrote it, and its engine. */
export interface Manifest {
  engine: Engine;
  key: ClusterKey;
  object: KubeObject;
}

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
  const known = new Set<unknown>(manifests.map(({ object }) => object));
  const others = objects.filter((object) => object && !known.has(object)).map(nameOf);
  if (manifests.length > 0) return { manifests, others };
  const kinds = engines.map(({ resource }) => `${resource.kind} of ${resource.group}/${resource.version}`);
  const found = others.length > 0 ? `${file} has ${others.slice(0, 10).join(', ')}` : file;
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

function manifestOf(object: unknown, presentNamespace: string, engines: readonly Engine[]): Manifest[] {
  const { apiVersion, kind, metadata } = (object ?? {}) as Partial<KubeObject>;
  const engine = engines.find(
    ({ resource }) => resource.kind === kind && `${resource.group}/${resource.version}` === apiVersion,
  );
  if (!engine || typeof metadata?.name !== 'string') return [];
  const namespace = metadata.namespace ?? presentNamespace;
  return [
    { engine, key: { engine: engine.name, namespace, name: metadata.name }, object: object as KubeObject },
  ];
}
