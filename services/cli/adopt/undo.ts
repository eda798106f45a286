import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { databases } from '../../../libs/engines/index.ts';
import { isError, messageOf, QuorateError } from '../../../libs/errors/catalogue.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { controllerOf, type KubeObject, labels, refersTo, resourceTypes } from '../../../libs/kube/object.ts';
import { foreignServiceOf, workloadOf } from '../../../libs/members/adoption/facts.ts';
import { clusterOf, servicePatch, sliceName } from '../../../libs/members/adoption/services.ts';
import {
  beforeAnnotation,
  consentFor,
  consentLabel,
  restartedAnnotation,
} from '../../../libs/members/spec/adoption.ts';
import { commandAnnotations } from '../../../libs/members/state/commands.ts';
import type { Login } from '../../../libs/reconciler/adoption.ts';
import { exitCodes } from '../daily/run.ts';
import { isConfirmed } from '../source/confirm.ts';
import { askedSourceOf, sourceStateOf } from '../source/operations.ts';
import { type Adopter, findAdopter, watchAdopter } from './adopter.ts';
import { listGuarded, release, typeOf } from './guard.ts';
import { companionLogins, loginsFor, type NamedLogin } from './logins.ts';
import { listIn, type Place, referenceOf, refusal } from './place.ts';
import { getWorkload, reachSource, type Source } from './source.ts';
import { whyNoWayBack } from './way-back.ts';

/** `quorate adopt --undo`: gives the clients back to the source. It deletes no data, and can be repeated. */

/** Returns the exit code. */
export async function undo(place: Place, reference: string, command: Command): Promise<number> {
  const { screen } = place;
  const adopter = await findAdopter(place, reference);
  const consent = adopter
    ? consentFor(adopter.engine.name, adopter.resource.metadata.name)
    : (await getWorkload(place, reference))?.metadata.labels?.[consentLabel];
  const [engine, name] = consent?.split('.') ?? [];
  if (!consent || !name) throw refusal(`no cluster adopts ${reference}`);
  const declined = (): number => {
    screen.line('The clients stay where they are.');
    return exitCodes.failed;
  };
  if (adopter && !hasMoved(adopter.resource)) {
    if (!(await isConfirmed(command, `Abandon the adoption of ${reference}?`, undefined))) return declined();
    // The promotion may have been faster.
    if (await abandon(place, adopter)) {
      await release(place, consent);
      screen.line(
        `The clients use ${reference}. Now delete the cluster: kubectl delete ${typeName(adopter)} ${name} -n ${place.namespace}`,
      );
      return exitCodes.done;
    }
  }
  const state = adopter && sourceStateOf(adopter.resource);
  const undone = { reference, cluster: name, consent, pausedMs: state?.adoption?.pausedMs };
  const problems = await whyNoWayBack(place, undone);
  if (problems.length > 0)
    throw refusal(`the adoption cannot be undone, so nothing was changed: ${problems.join('; ')}`);
  screen.line(
    `${reference} lacks every write that ${name} has taken. ${name} is stopped, and keeps its PVCs.`,
  );
  if (!(await isConfirmed(command, '', name))) return declined();
  const guarded = (await listGuarded(place, consent)).map(referenceOf);
  const workloads =
    adopter?.adopt.workloads ?? guarded.filter((each) => /^(statefulset|deployment)\//.test(each));
  if (adopter) await release(place, consent);
  // Before the stop: a client that connects to a member as it vanishes may wait for minutes.
  await restoreServices(place, name);
  if (adopter) await stop(place, adopter);
  if (!(await getWorkload(place, reference))) {
    screen.line(
      `${reference} is gone. Install it again with its PVCs, and repeat this command to lift the fence.`,
    );
    return exitCodes.failed;
  }
  for (const each of workloads) await scaleUp(place, each);
  screen.line(`Waiting for ${reference} to start.`);
  await openFence(place, reference, engine, (adopter && askedSourceOf(adopter.resource)) ?? state?.spec);
  // Without a cluster, only the labels tell a repeated command what to do.
  await release(place, consent);
  screen.line(`The clients use ${reference} again.`);
  return exitCodes.done;
}

const typeName = ({ engine: { resource } }: Adopter): string => `${resource.plural}.${resource.group}`;

function hasMoved(resource: Adopter['resource']): boolean {
  const { phase = 'Following', adoption } = sourceStateOf(resource) ?? {};
  return adoption?.pausedMs !== undefined && !['Following', 'Draining'].includes(phase);
}

/** A forced promotion moves no clients, and removes what replication needed. Resolves with false if it came too late. */
const abandon = (place: Place, adopter: Adopter): Promise<boolean> =>
  watchAdopter(place, adopter, async (resource) => {
    const { name, resourceVersion, annotations } = resource.metadata;
    const state = sourceStateOf(resource);
    if (hasMoved(resource)) return false;
    if (!state || state.phase === 'Promoted') return true;
    if (!state.isForced && annotations?.[commandAnnotations.promote] !== 'forced')
      await place.kube.patch(resourceTypeOf(adopter.engine.resource), place.namespace, name, {
        metadata: { resourceVersion, annotations: { [commandAnnotations.promote]: 'forced' } },
      });
    return undefined;
  });

/** That ends its sessions, so that no client writes to both sides. */
async function stop(place: Place, adopter: Adopter): Promise<void> {
  const { kube, namespace, screen } = place;
  const [{ engine }, { name }] = [adopter, adopter.resource.metadata];
  await kube.patch(resourceTypeOf(engine.resource), namespace, name, { spec: { stopped: true } });
  screen.line(`Waiting for ${name} to stop.`);
  // Its source pod would close the fence again.
  await watchAdopter(place, adopter, async () => {
    const { items } = await kube.list(resourceTypes.pod, { namespace, labels: { [labels.cluster]: name } });
    return items.some(({ metadata }) =>
      [engine.name, 'source'].includes(metadata.labels?.[labels.engine] ?? ''),
    )
      ? undefined
      : true;
  });
}

/** The cluster's resource may be deleted already, so its kind is unknown. */
const isOfCluster = (object: KubeObject, cluster: string): boolean =>
  databases.some(({ resource }) => refersTo(controllerOf(object), resource, cluster));

async function restoreServices(place: Place, cluster: string): Promise<void> {
  const { kube, namespace } = place;
  for (const object of await listIn(place, resourceTypes.service)) {
    const [service, { name }] = [foreignServiceOf(object), object.metadata];
    const patch = service.before && servicePatch(service, service.before, null);
    if (!patch || (clusterOf(service) ?? service.leadsTo) !== cluster) continue;
    await kube.patch(resourceTypes.service, namespace, name, patch);
    try {
      const slice = await kube.get(resourceTypes.endpointSlice, namespace, sliceName(name));
      if (slice && isOfCluster(slice, cluster))
        await kube.delete(resourceTypes.endpointSlice, namespace, sliceName(name), {
          uid: slice.metadata.uid ?? '',
        });
    } catch (error) {
      // The role `edit` may not. Quorate then deletes it within seconds.
      if (!isError(error, 'KUBE_FORBIDDEN')) throw error;
    }
  }
}

async function scaleUp(place: Place, reference: string): Promise<void> {
  const workload = await getWorkload(place, reference);
  if (!workload) return;
  const { replicas, replicasBefore } = workloadOf(workload);
  await place.kube.patch(typeOf(workload), place.namespace, workload.metadata.name, {
    metadata: { annotations: { [beforeAnnotation]: null, [restartedAnnotation]: null } },
    spec: { replicas: replicasBefore ?? replicas },
  });
}

const startMs = 10 * 60_000;

/** Rejects with the last error if no login works. */
async function withAny(logins: Login[], run: (login: Login) => Promise<void>): Promise<void> {
  let last: unknown;
  for (const login of logins)
    try {
      return await run(login);
    } catch (error) {
      last = error;
    }
  throw last;
}

/** A companion may keep the fence in a file on its PVC. This rejects until every pod of the source runs. */
async function openCompanions(place: Place, source: Source, ofServer: Login[]): Promise<void> {
  const { adoption, companion, workload, pod } = source;
  const { open } = adoption.companion ?? {};
  if (!companion || !open) return;
  const logins = [...(await companionLogins(place, source)), ...ofServer];
  const pods =
    workload.kind === 'StatefulSet'
      ? Array.from(
          { length: workloadOf(workload).replicas },
          (_, ordinal) => `${workload.metadata.name}-${ordinal}`,
        )
      : [pod.metadata.name];
  for (const name of pods) {
    const serverFor = await companion.reach(name);
    await withAny(logins, (login) => open(serverFor(login)));
  }
}

async function openFence(
  place: Place,
  reference: string,
  engine: string | undefined,
  named: NamedLogin | undefined,
): Promise<void> {
  let last: unknown;
  for (const endMs = Date.now() + startMs; Date.now() < endMs; await sleep(1000)) {
    using ended = new DisposableStack();
    const { signal } = ended.adopt(new AbortController(), (each) => each.abort());
    try {
      const source = await reachSource({ ...place, signal }, reference, engine);
      const { adoption, serverFor } = source;
      // The Secret of the spec may have been deleted since.
      const ofSpec = named?.secret ? await loginsFor(place, source, named).catch(() => []) : [];
      const logins = [...ofSpec, ...(await loginsFor(place, source))];
      await withAny(logins, (login) => adoption.fence({ server: serverFor(login), signal }).open());
      return await openCompanions(place, source, logins);
    } catch (error) {
      last = error;
    }
  }
  throw new QuorateError(
    'COMMAND_FAILED',
    `${reference} is still fenced: ${messageOf(last)}. Repeat this command`,
  );
}
