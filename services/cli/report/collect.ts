import { messageOf } from '../../../libs/errors/catalogue.ts';
import { incidentsOf } from '../../../libs/inspect/incidents/derive.ts';
import { readRecords } from '../../../libs/inspect/records/live.ts';
import { inOrder } from '../../../libs/inspect/timeline/timeline.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import { type KubeObject, type ResourceType, resourceTypes } from '../../../libs/kube/object.ts';
import { backupType } from '../../../libs/members/backup/backup-resource.ts';
import { restoreType } from '../../../libs/members/backup/restore-resource.ts';
import { labelsOf } from '../../../libs/reconciler/contract.ts';
import { version } from '../../../libs/service/version.ts';
import { withBus } from '../records/connection.ts';
import type { NamedCluster } from '../remote/cluster.ts';
import { runKubectl } from '../remote/kubectl.ts';
import { redactReport, secretNamesIn } from './redact.ts';
import { withoutUserData } from './user-data.ts';

/** Gathers a bug report. A part that cannot be read is named in `missing`, and the rest is still gathered. */

export interface Wanted {
  since: Date;
  logs: boolean;
  dir: string;
}

export interface Report {
  format: 'quorate-report/1';
  missing: string[];
  [part: string]: unknown;
}

const logLines = 1000;
const mostRecords = 1000;

interface ContainerStatus {
  name: string;
  restartCount?: number;
}

export async function collectReport(cluster: NamedCluster, { since, logs, dir }: Wanted): Promise<Report> {
  const { kube, key, resource } = cluster;
  const { namespace } = key;
  const missing: string[] = [];
  const attempt = <Value>(part: string, read: Promise<Value>): Promise<Value | undefined> =>
    read.catch(
      (error: { stderr?: string }) =>
        void missing.push(`${part}: ${error.stderr?.trim() || messageOf(error)}`),
    );
  const list = async (type: ResourceType, labels = {}): Promise<KubeObject[]> =>
    (await attempt(type.plural, kube.list(type, { namespace, labels })))?.items ?? [];
  const { pod, claim, service, budget, networkPolicy, event } = resourceTypes;
  const [pods = [], ...others] = await Promise.all(
    [pod, claim, service, budget, networkPolicy].map((type) => list(type, labelsOf(key))),
  );
  const requests = [...(await list(backupType)), ...(await list(restoreType))].filter(
    ({ spec }) => (spec as { cluster?: { name?: string } }).cluster?.name === key.name,
  );
  const objects = [...(resource ? [resource] : []), ...pods, ...others.flat(), ...requests];
  const uids = objects.map(({ metadata }) => metadata.uid);
  const events = (await list(event)).filter((each) =>
    uids.includes((each['involvedObject'] as { uid?: string }).uid),
  );
  const secrets = await attempt(
    'logs, because the Secrets that they may quote cannot be read',
    secretsOf(cluster, objects),
  );
  const texts: Record<string, string[] | undefined> = {};
  for (const [name, args] of logs && secrets ? pods.flatMap(logsOf) : []) {
    const read = runKubectl([
      'logs',
      `--namespace=${namespace}`,
      '--timestamps',
      `--tail=${logLines}`,
      ...args,
    ]);
    texts[name] = (await attempt(`log of ${name}`, read))?.trimEnd().split('\n');
  }
  const { signal } = new AbortController();
  const wanted = { kube: kube.id, key, signal };
  const recorded = await attempt(
    'records',
    withBus(dir, signal, async (bus) => ({
      records: await readRecords(bus, { ...wanted, since: { events: since, decisions: since } }),
      // All retained records count, because the cause of today's trouble is often older than `since`.
      incidents: await attempt(
        'incidents',
        readRecords(bus, wanted).then((all) => incidentsOf(formatKey(key), all)),
      ),
    })),
  );
  const kubernetes = await attempt(
    'version',
    runKubectl(['get', '--raw', '/version']).then((text) => JSON.parse(text).gitVersion),
  );
  const report: Report = {
    format: 'quorate-report/1',
    cluster: formatKey(key),
    time: new Date().toISOString(),
    versions: { cli: version, kubernetes },
    missing,
    objects,
    events,
    logs: texts,
    incidents: recorded?.incidents ?? null,
    records: inOrder(recorded?.records ?? []).slice(-mostRecords),
  };
  const redacted = redactReport(report, resource, secrets ?? []);
  return logs ? redacted : withoutUserData(redacted);
}

/** Read only to find their values in the other parts. */
async function secretsOf({ kube, key }: NamedCluster, objects: KubeObject[]): Promise<KubeObject[]> {
  const { secret } = resourceTypes;
  const own = await kube.list(secret, { namespace: key.namespace, labels: labelsOf(key) });
  const names = secretNamesIn(objects.map(({ spec }) => spec)).filter((name) => /^[a-z0-9.-]+$/.test(name));
  const named = await Promise.all(names.map((name) => kube.get(secret, key.namespace, name)));
  return [...own.items, ...named.flatMap((each) => each ?? [])];
}

/** The arguments of `kubectl logs` for each container, and for its previous run if it has restarted. */
function logsOf({ metadata: { name: pod }, status }: KubeObject): [string, string[]][] {
  const { initContainerStatuses = [], containerStatuses = [] } = (status ?? {}) as Record<
    string,
    ContainerStatus[]
  >;
  return [...initContainerStatuses, ...containerStatuses].flatMap(({ name, restartCount }) => {
    const args = [pod, `--container=${name}`];
    const current: [string, string[]] = [`${pod}/${name}`, args];
    return restartCount ? [[`${pod}/${name} (previous)`, [...args, '--previous']], current] : [current];
  });
}
