import { defaultsAnnotation } from '../../libs/controllers/defaults/complete.ts';
import { databases } from '../../libs/engines/index.ts';
import type { KubeObject } from '../../libs/kube/object.ts';

/**
 * An end-to-end test names the protections that it is about, and its other clients use none. So its clusters begin as one that has
 * run since before the safe defaults. The explorer and `npm run test:apps` test those defaults.
 */
export function withOptInProtections(manifest: object): object {
  const { apiVersion, kind, metadata, spec = {} } = manifest as KubeObject;
  const { resource } =
    databases.find((each) => each.resource.kind === kind && apiVersion?.startsWith(each.resource.group)) ??
    {};
  if (!resource?.protections) return manifest;
  const waivers = resource.protections.filter(({ waiver }) => !(waiver.field in Object(spec)));
  const filled = Object.fromEntries(waivers.map(({ waiver }) => [waiver.field, waiver.value]));
  const annotations = { [defaultsAnnotation]: JSON.stringify({ on: {}, filled }), ...metadata.annotations };
  return { ...manifest, metadata: { ...metadata, annotations } };
}
