import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Kube } from '../../../libs/kube/kube.ts';
import type { KubeObject, ResourceType } from '../../../libs/kube/object.ts';
import type { Screen } from '../show/screen.ts';

/** The namespace in which `quorate adopt` works, with the user's own permissions. */
export interface Place {
  kube: Kube;
  namespace: string;
  screen: Screen;
  /** Ends with the command. */
  signal: AbortSignal;
}

export const listIn = async ({ kube, namespace }: Place, type: ResourceType): Promise<KubeObject[]> =>
  (await kube.list(type, { namespace })).items;

/** As kubectl names it. */
export const referenceOf = ({ kind, metadata }: KubeObject): string =>
  `${kind.toLowerCase()}/${metadata.name}`;

export const refusal = (text: string): QuorateError => new QuorateError('COMMAND_REFUSED', text);

export function parseReference(text: string): string {
  const [, kind = '', name] =
    /^(sts|statefulsets?|deploy|deployments?)(?:\.apps)?\/([a-z0-9.-]+)$/i.exec(text) ?? [];
  if (!name) throw refusal(`"${text}" is no workload: use statefulset/NAME or deployment/NAME`);
  return `${/^s/i.test(kind) ? 'statefulset' : 'deployment'}/${name}`;
}
