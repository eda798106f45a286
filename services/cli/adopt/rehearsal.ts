import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import {
  foreignServiceOf,
  type OtherPod,
  workloadOf,
  workloadSpecOf,
} from '../../../libs/members/adoption/facts.ts';
import { wrongHost } from '../../../libs/members/adoption/host.ts';
import { type Inspection, inspect } from '../../../libs/members/adoption/inspect.ts';
import { notRunning, ownDataProblem, whyOwnData } from '../../../libs/members/adoption/own-data.ts';
import { missingRoutes } from '../../../libs/members/adoption/routes.ts';
import { beforeOf, serviceProblem } from '../../../libs/members/adoption/services.ts';
import type { Adopt } from '../../../libs/members/spec/adoption.ts';
import type { Login } from '../../../libs/reconciler/adoption.ts';
import type { Place } from './place.ts';
import { getWorkload, type Source } from './source.ts';

/** The checks that Quorate makes of a manifest's surroundings, by the same code and with the user's permissions. */

export interface AdoptingSpec {
  source: { host: string; port?: number; adopt: Adopt };
}

export interface Rehearsal extends Inspection {
  /** NetworkPolicies that open the missing routes in this namespace, each with what it mends. */
  openings: { policy: KubeObject; problem: string }[];
}

type Engine = Pick<Source, 'engine' | 'adoption'>;

function companionPortOf(
  { companion }: Source['adoption'],
  workload: KubeObject | undefined,
): number | undefined {
  const containers = (workload && workloadSpecOf(workload).template?.spec?.containers) ?? [];
  return containers.flatMap(({ ports = [] }) => ports).find((each) => each.containerPort === companion?.port)
    ?.containerPort;
}

/** `planned`: Services of the manifest that may not exist yet. */
export async function rehearse(
  place: Place,
  { engine, adoption }: Engine,
  name: string,
  spec: AdoptingSpec,
  planned: KubeObject[] = [],
): Promise<Rehearsal> {
  const { kube, namespace } = place;
  const { host, port = adoption.port, adopt } = spec.source;
  const problems: string[] = [];
  const [workloads, services]: [[string, KubeObject][], KubeObject[]] = [[], []];
  for (const reference of adopt.workloads) {
    const workload = await getWorkload(place, reference);
    if (workload) workloads.push([reference, workload]);
    else problems.push(`${reference} does not exist`);
  }
  const companion = companionPortOf(adoption, workloads[0]?.[1]);
  const ports = { source: port, member: adoption.port, companion };
  const facts = workloads.map(([reference, each]): Parameters<typeof beforeOf>[2][number] => [
    reference,
    workloadOf(each),
  ]);
  for (const each of adopt.services) {
    const service = await kube.get(resourceTypes.service, namespace, each);
    const fact = service && foreignServiceOf(service);
    const problem = fact
      ? serviceProblem(each, fact, fact.before ?? beforeOf(each, fact, facts, port, companion), ports)
      : `service/${each} does not exist`;
    if (problem) problems.push(problem);
    if (service) services.push(service);
  }
  const [reference = ''] = adopt.workloads;
  const workload = workloads.find(([each]) => each === reference)?.[1];
  const wrong = await wrongHost(place, { host, reference, workload, clusterDomain: undefined, planned });
  const found = await inspect(place, {
    engine: engine.name,
    name,
    spec,
    adopt,
    workloads,
    services,
    ports,
    workerNamespace: '',
  });
  const routes = missingRoutes(found.network);
  // Another namespace is somebody else's.
  const openings = routes.flatMap(({ policy, problem }) =>
    policy?.metadata.namespace === namespace ? { policy, problem } : [],
  );
  return {
    ...{ ...found, openings },
    problems: [
      ...problems,
      ...(wrong ? [wrong.problem] : []),
      ...found.problems,
      ...routes.flatMap(({ policy, problem }) => (policy?.metadata.namespace === namespace ? [] : problem)),
    ],
  };
}

export async function ownDataProblems(
  { signal }: Place,
  source: Source,
  login: Login,
  pods: OtherPod[],
): Promise<string[]> {
  const problems: string[] = [];
  for (const pod of pods) {
    const other = pod.ip !== null && (await source.otherServer(pod.name, login).catch(() => undefined));
    const why = other
      ? await whyOwnData(source.adoption, { source: source.serverFor(login), other }, signal)
      : notRunning;
    if (why) problems.push(ownDataProblem(pod, why));
  }
  return problems;
}
