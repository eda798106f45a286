import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { parseAllDocuments, stringify } from 'yaml';
import type { KubeObject } from '../../libs/kube/object.ts';
import { compiledSettings } from '../../libs/service/runtime.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';

export const chart = resolve('deploy/helm/quorate');

/** Runs helm with `input` on stdin; throws with its output on failure. */
export async function helm(args: string[], input = ''): Promise<string> {
  const { helm: program = '' } = await ensurePrograms(['helm'], console.error);
  const running = promisify(execFile)(program, args, { maxBuffer: 2 ** 26 });
  running.child.stdin?.end(input);
  return (await running).stdout;
}

/** What `helm install quorate` would send to a Kubernetes of that version that has those APIs besides its own. */
export async function render(
  values: object,
  kubeVersion = '1.35.0',
  apis: string[] = [],
): Promise<KubeObject[]> {
  const options = ['--namespace', 'quorate', '--kube-version', kubeVersion, '--values', '-'];
  const more = apis.flatMap((api) => ['--api-versions', api]);
  return objectsIn(await helm(['template', 'quorate', chart, ...options, ...more], stringify(values)));
}

/** By their YAML. Most documents are the same in each rendering, and the CRDs take a second to parse. */
const parsed = new Map<string, KubeObject[]>();

/** The objects of a YAML stream; throws where one cannot be parsed. */
export const objectsIn = (text: string): KubeObject[] =>
  text.split(/^(?=---$)/m).flatMap((document) => {
    const objects = parsed.get(document) ?? parseObjects(document);
    parsed.set(document, objects);
    return structuredClone(objects);
  });

function parseObjects(text: string): KubeObject[] {
  return parseAllDocuments(text).flatMap((document) => {
    if (document.errors.length > 0) throw document.errors[0];
    const object = document.toJS() as KubeObject | null;
    return object === null ? [] : [object];
  });
}

/** Values for external NATS and Redis, with all authentication options. */
export const existingServers = {
  nats: {
    url: 'tls://nats-1.example,tls://nats-2.example:4223',
    auth: { existingSecret: 'nats-login', credsKey: 'creds', userKey: 'user', passwordKey: 'password' },
    tls: { existingSecret: 'nats-tls', certKey: 'tls.crt', keyKey: 'tls.key' },
  },
  redis: {
    url: 'rediss://redis.example:6380',
    auth: { existingSecret: 'redis-login', usernameKey: 'user' },
    tls: { existingSecret: 'redis-tls' },
  },
};
/** Pods of their own for each service and server. */
export const replicated = { size: 'replicated' };
export const withoutLogins = { serverLogins: 'none' };
export const scraped = {
  networkPolicies: { scrapers: [{ namespaceSelector: { matchLabels: { team: 'monitoring' } } }] },
};
export const autoscaled = { ...replicated, worker: { autoscaling: { enabled: true } } };
/** What a Kubernetes with KEDA serves besides its own. */
export const keda = ['keda.sh/v1alpha1'];

export interface Container {
  name: string;
  image: string;
  command: string[];
  env?: { name: string; value?: string; valueFrom?: { secretKeyRef: { name: string; key: string } } }[];
  ports?: { name: string; containerPort: number; protocol?: string }[];
  volumeMounts?: { name: string; mountPath: string }[];
  securityContext?: object;
  livenessProbe?: object;
  readinessProbe?: object;
  resources?: { requests?: Record<string, string>; limits?: Record<string, string> };
}

/** For running its command outside the image, where the image's compile cache does not exist. */
export const variablesOf = (env: Container['env'] = []): Record<string, string | undefined> =>
  Object.fromEntries(
    env.filter(({ name }) => !(name in compiledSettings)).map(({ name, value }) => [name, value]),
  );

export interface PodTemplate {
  metadata: { labels: Record<string, string> };
  spec: {
    containers: Container[];
    initContainers?: Container[];
    securityContext?: object;
    serviceAccountName?: string;
    automountServiceAccountToken?: boolean;
    volumes?: { name: string; secret?: { secretName: string } }[];
  };
}

export interface Workload extends KubeObject {
  spec: {
    replicas?: number;
    strategy?: { type: string };
    selector: { matchLabels: Record<string, string> };
    template: PodTemplate;
  };
}

const isStandby = ({ metadata }: KubeObject): number => Number(metadata.name.endsWith('-standby'));

/** The standby last. */
export const workloadsOf = (objects: KubeObject[]): Workload[] =>
  objects
    .filter(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet')
    .sort((a, b) => isStandby(a) - isStandby(b)) as Workload[];
