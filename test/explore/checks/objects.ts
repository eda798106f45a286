/** The fields of Kubernetes objects that the checks read. They are declared here, so that no type of Quorate's is believed. */

export type Fields = Record<string, unknown>;

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
}

export interface Seen {
  kind: string;
  metadata: {
    name: string;
    uid?: string;
    generation?: number;
    deletionTimestamp?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
  };
  spec?: Fields;
  data?: Record<string, string>;
  status?: {
    conditions?: Condition[];
    observedGeneration?: number;
    podIP?: string;
    members?: { ready: string[] };
    blocked?: { action: string; loss?: string };
    recovery?: {
      pitrSince?: string;
      afterKubernetesLoss?: { backup: string; writesUntil?: string; maxLossSeconds?: number };
    };
    placement?: { nodes: { name: string; loss: string }[] };
    containerStatuses?: { name: string; containerID?: string; image?: string; resources?: Fields }[];
  };
}

export const conditionOf = (object: Seen | undefined, type: string): Condition | undefined =>
  object?.status?.conditions?.find((each) => each.type === type);

export const isTrue = (object: Seen | undefined, type: string): boolean =>
  conditionOf(object, type)?.status === 'True';

/** Its status is about its present spec. */
export const isCurrent = (resource: Seen | undefined): boolean =>
  resource !== undefined && resource.status?.observedGeneration === resource.metadata.generation;

export const isPrimary = ({ metadata }: Seen): boolean => metadata.labels?.['quorate.io/role'] === 'primary';

export const nodeOf = ({ spec }: Seen): string => String(spec?.['nodeName'] ?? '');

/** The status of the database's container. The kubelet sorts the statuses by name, and a mesh puts its sidecar first. */
export function serverOf(
  pod: Seen,
): { containerID?: string; image?: string; resources?: Fields } | undefined {
  const first = ((pod.spec?.['containers'] ?? []) as { name: string }[]).find(({ name }) => name !== 'mesh');
  return pod.status?.containerStatuses?.find(({ name }) => name === first?.name);
}

export const entriesOf = (secret: Seen | undefined): Record<string, string> =>
  Object.fromEntries(
    Object.entries(secret?.data ?? {}).map(([key, value]) => [key, String(Buffer.from(value, 'base64'))]),
  );

/** Every value by its dotted path. An item of a list goes by its name, if it has one. */
export function flatten(value: unknown, path = ''): [string, string][] {
  if (value === undefined) return [];
  if (typeof value !== 'object' || value === null) return [[path, String(value)]];
  return Object.entries(value).flatMap(([key, each]) => {
    const part = Array.isArray(value) ? (each?.name ?? key) : key;
    return flatten(each, path === '' ? part : `${path}.${part}`);
  });
}
