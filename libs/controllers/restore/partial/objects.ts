import { apiVersionOf, type KubeObject } from '../../../kube/object.ts';
import { passwordSecretName } from '../../../members/auth/password.ts';
import type { ClusterFact } from '../../../members/backup/facts.ts';
import {
  type DropsJob,
  type PartialJob,
  type PartialTask,
  scratchFolders,
} from '../../../members/backup/partial/job.ts';
import { type JobPod, jobPod } from '../../../members/backup/pod.ts';
import { engineName, ownerOf, restoreType } from '../../../members/backup/restore-resource.ts';
import { labelsOf } from '../../../reconciler/contract.ts';
import type { PartialFacts, Target, Work } from './facts.ts';
import { podName, scratchName } from './names.ts';
import type { Run } from './state.ts';

/** The objects of a partial restore. They are deleted with its Restore. Pure. */

type Own = Pick<PartialFacts, 'namespace' | 'resource'>;

const metadataOf = ({ namespace, resource }: Own, name: string): KubeObject['metadata'] => ({
  ...{ name, namespace, ownerReferences: [ownerOf(resource)] },
  labels: labelsOf({ engine: engineName, namespace, name: resource.name }),
});

/** An ordinary Restore into a temporary cluster, which is inert. */
export function recoveryRestore(own: Own, { request, latest }: Run, name: string, spec: object): KubeObject {
  const { backup = latest, from, of, at } = request;
  const source = from ? { from } : backup === undefined ? { of } : { backup };
  return {
    ...{ apiVersion: apiVersionOf(restoreType), kind: restoreType.kind, metadata: metadataOf(own, name) },
    spec: {
      ...source,
      ...(at !== undefined && { at }),
      cluster: { name: scratchName(own.resource), temporary: true, spec },
    },
  };
}

const serversOf = ({ hosts, tls }: ClusterFact): Pick<PartialJob, 'hosts' | 'tls'> => ({
  hosts,
  ...(tls && { tls }),
});

const dayMs = 24 * 3_600_000;

/** The pod of the present task. */
export function taskPod(
  own: Own,
  run: Run,
  { requester, scratch, image }: Work,
  { members, volume }: Target,
): KubeObject {
  const { engine, kind, name, uid, place, program, imagePullSecrets, inherited } = members;
  const { id, request, task } = run;
  const { prefix, extensions = [] } = requester?.allowance ?? {};
  const pod = {
    image,
    clusterName: name,
    imagePullSecrets,
    inherited,
    metadata: metadataOf(own, podName(own.resource, run)),
  };
  if (task === 'drops') {
    const { since, until, database, table } = request.listDrops ?? {};
    // A creation time is rounded down to a second.
    const untilMs = Math.min(
      own.resource.createdAtMs + 1000,
      until === undefined ? Infinity : Date.parse(until),
    );
    const job: DropsJob = {
      ...{ engine, ...serversOf(members), cluster: { kind, namespace: own.namespace, name, uid } },
      ...{ to: place?.to ?? {}, isEncrypted: place?.encryption !== undefined },
      ...{
        sinceMs: since === undefined ? untilMs - dayMs : Date.parse(since),
        untilMs,
        database,
        table,
        prefix,
      },
    };
    return jobPod({ ...pod, command: 'drops', job, place: place ?? { to: {} } });
  }
  const { name: database = '', table, as, replace = false } = request.database ?? {};
  const from = task === 'copy' ? scratch : null;
  const job: PartialJob = {
    ...{ engine, ...serversOf(members), task: task as PartialTask, as, replace, volume },
    part: { id, database, table, ...(prefix !== undefined && { tenant: { prefix, extensions } }) },
    ...(from && { scratch: serversOf(from) }),
  };
  const tools = from && program?.tools && program;
  return jobPod({
    ...pod,
    command: 'partial',
    job,
    place: { to: {} },
    ...(from && { mounted: secretsOf(from) }),
    ...(tools && { program: tools }),
  });
}

const secretsOf = ({ name, tls }: ClusterFact): NonNullable<JobPod['mounted']> => ({
  [scratchFolders.password]: { name: 'scratch-password', secret: { secretName: passwordSecretName(name) } },
  ...(tls && { [scratchFolders.tls]: { name: 'scratch-tls', secret: { secretName: tls.secret } } }),
});
