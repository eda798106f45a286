import { type KubeCondition, type KubeObject, labels } from '../../kube/object.ts';
import { withRedactedMessages } from '../../reconciler/quoted-secrets.ts';
import { fetchContainer, restores } from '../backup/pod.ts';
import { diskErrorIn } from '../facts/disk-reading.ts';
import type { MadeWith, PodFact, Problem } from '../facts/facts.ts';
import { timeOf } from '../facts/time.ts';
import { downloadingLabel, isolateContainer } from '../inert/egress.ts';
import { metricsName } from '../monitoring/source.ts';
import {
  askedAmong,
  madeForAnnotation,
  madeWithAnnotation,
  parseMadeWith,
  withValue,
} from '../objects/made-with.ts';
import { ownedFact } from '../objects/owned-fact.ts';
import { volumesIn } from '../objects/pod-volumes.ts';
import { wrongVersionIn } from '../objects/version-check.ts';
import {
  changedFromAnnotation,
  commandAnnotation,
  configAnnotation,
  configOutcomeAnnotation,
  firstStartAnnotation,
  fixedSizeAnnotation,
  imageAnnotation,
  versionAnnotation,
  zoneAnnotation,
} from '../provision/pod.ts';
import type { Rules } from '../rules.ts';
import { departureIn, switchoverAnnotation } from '../state/departure.ts';
import { parseMemberTls, tlsAnnotation } from '../state/tls.ts';
import { plainLog } from './plain-log.ts';

/** Converts a pod to a fact. Pure. */

interface PodShape {
  spec?: {
    nodeName?: string;
    initContainers?: Container[];
    containers?: Container[];
    volumes?: { name?: string; persistentVolumeClaim?: { claimName?: string } }[];
  };
  status?: PodStatus;
}

interface Container {
  name: string;
  image?: string;
  env?: { name?: string }[];
  lifecycle?: { preStop?: object };
  resources?: Resources;
  restartPolicy?: string;
  volumeMounts?: { name: string; mountPath: string }[];
}

type Resources = { [Kind in 'requests' | 'limits']?: { cpu?: string; memory?: string } };

interface PodStatus {
  phase?: string;
  reason?: string;
  message?: string;
  podIP?: string;
  conditions?: KubeCondition[];
  containerStatuses?: ContainerStatus[];
  initContainerStatuses?: ContainerStatus[];
}

interface ContainerStatus {
  name: string;
  containerID?: string;
  restartCount?: number;
  ready?: boolean;
  started?: boolean;
  allocatedResources?: Resources['requests'];
  state?: {
    waiting?: { reason?: string; message?: string };
    running?: { startedAt?: string };
    terminated?: Terminated;
  };
  lastState?: { terminated?: Terminated };
}

interface Terminated {
  containerID?: string;
  exitCode?: number;
  reason?: string;
  startedAt?: string;
  finishedAt?: string;
  message?: string;
}

export function podFact(rules: Rules, pod: KubeObject): PodFact {
  const shape = withRedactedMessages(pod) as PodShape;
  const { spec, status: reported } = shape;
  const role = pod.metadata.labels?.[labels.role];
  const { annotations, deletionTimestamp, creationTimestamp, resourceVersion = '' } = pod.metadata;
  // Any other PVC is that of an extra volume, of a backup or of `spec.pod.volumes`.
  const pvcName = spec?.volumes?.find(
    ({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === pod.metadata.name,
  )?.persistentVolumeClaim?.claimName;
  const isMember = ({ name }: { name: string }) => name === rules.name;
  const container = reported?.containerStatuses?.find(isMember);
  const asked = spec?.containers?.find(isMember);
  const changedFrom = annotations?.[changedFromAnnotation] ?? null;
  const waitingContainer = beforeMember(shape, container);
  const memoryLimit = asked?.resources?.limits?.memory;
  const sidecars = container?.ready ? sidecarsOf(reported, container) : {};
  // From here on, readiness is that of the database.
  const status = sidecars.sidecar ? asReady(reported) : reported;
  const tls = parseMemberTls(annotations?.[tlsAnnotation]);
  const unreadySinceMs = unreadySince(status, container);
  return {
    ...ownedFact(rules, pod),
    resourceVersion,
    createdAtMs: timeOf(creationTimestamp),
    // A terminated container without a network does not even refuse connections, so a query would cost every reconcile
    // the full timeout.
    ip: (!container?.state?.terminated && status?.podIP) || null,
    ...ipSince(status),
    nodeName: spec?.nodeName || null,
    phase: status?.phase ?? 'Pending',
    ready: conditionOf(status, 'Ready')?.status === 'True',
    ...(unreadySinceMs !== undefined && { unreadySinceMs }),
    ...startingSince({ ...pod, status }, container, unreadySinceMs),
    ...configOutcome(annotations, container?.containerID),
    version: annotations?.[versionAnnotation] ?? '',
    containerId: container?.containerID ?? null,
    changedFrom,
    image: annotations?.[imageAnnotation] ?? asked?.image ?? '',
    hasRun: hasRun(container),
    ...nodeResetOf(container),
    ...(rules.provenAfterMs && runOf(container)),
    claimName: pvcName ?? null,
    ...volumesIn(pod.metadata.name, spec?.volumes, asked?.env),
    ...(role !== undefined && { role }),
    ...departureIn(annotations),
    ...(annotations?.[switchoverAnnotation] !== undefined && { isSwitchingOver: true }),
    madeFor: annotations?.[madeForAnnotation] ?? null,
    madeWith: madeWithOf(annotations?.[madeWithAnnotation], asked?.env ?? [], spec),
    ...(annotations?.[configAnnotation] !== undefined && { config: annotations[configAnnotation] }),
    ...(annotations?.[firstStartAnnotation] && { mayBegin: true }),
    ...(annotations?.[commandAnnotation] !== undefined && { command: annotations[commandAnnotation] }),
    ...(annotations?.[zoneAnnotation] === '' && { awaitsZone: true }),
    ...(tls && { tls }),
    ...(restores(pod) && { restores: true }),
    ...(restores(pod) && restoringSince(reported)),
    ...(restores(pod) && keepsCrashing(waitingContainer) && { keepsCrashing: true }),
    ...downloadOf(pod),
    trouble: podTrouble(status, waitingContainer),
    hindrance: withDiskError(
      problemOf(status, waitingContainer, timeOf(creationTimestamp), changedFrom),
      waitingContainer,
      asked,
    ),
    ...(annotations?.[fixedSizeAnnotation] !== undefined && { hasFixedSize: true }),
    ...(asked?.lifecycle?.preStop && { hasPreStop: true }),
    ...(memoryLimit !== undefined && { memoryLimit }),
    ...sidecars,
    ...(pod.metadata.labels?.[labels.serving] !== undefined && { hasServingLabel: true }),
    ...(pod.metadata.labels?.[labels.fenced] !== undefined && { isFenced: true }),
    ...(isResizing(asked, container) && { isResizing: true }),
    endsByMs: deletionTimestamp === undefined ? null : timeOf(deletionTimestamp),
  };
}

function ipSince(status: PodStatus | undefined): Pick<PodFact, 'ipSinceMs'> {
  const network = conditionOf(status, 'PodReadyToStartContainers');
  return network?.status === 'True' ? { ipSinceMs: timeOf(network.lastTransitionTime) } : {};
}

/**
 * A pod that was never ready has been unready since before its container ran. After a container exit, it is unready
 * since that exit.
 */
function unreadySince(
  status: PodStatus | undefined,
  container: ContainerStatus | undefined,
): number | undefined {
  const { status: isReady, lastTransitionTime } = conditionOf(status, 'Ready') ?? {};
  const startedAt = container?.state?.running?.startedAt;
  if (isReady !== 'False' || startedAt === undefined) return undefined;
  const sinceMs = timeOf(lastTransitionTime);
  return sinceMs > timeOf(startedAt) ? sinceMs : undefined;
}

function startingSince(
  pod: KubeObject,
  container: ContainerStatus | undefined,
  unreadySinceMs: number | undefined,
): Pick<PodFact, 'startingSinceMs'> {
  const { spec, status } = pod as PodShape;
  if (!spec?.nodeName || unreadySinceMs !== undefined || conditionOf(status, 'Ready')?.status === 'True')
    return {};
  const since =
    container?.state?.running?.startedAt ?? conditionOf(status, 'PodScheduled')?.lastTransitionTime;
  return since === undefined ? {} : { startingSinceMs: timeOf(since) };
}

function restoringSince(status: PodStatus | undefined): Pick<PodFact, 'restoringSinceMs'> {
  const since = status?.initContainerStatuses?.find(({ name }) => name === 'restore')?.state?.running
    ?.startedAt;
  return since === undefined ? {} : { restoringSinceMs: timeOf(since) };
}

/** A container that runs again may be past its trouble. */
const keepsCrashing = ({ restartCount = 0, state, lastState }: Partial<ContainerStatus> = {}): boolean =>
  restartCount >= 4 && !state?.running && Boolean((state?.terminated ?? lastState?.terminated)?.exitCode);

function downloadOf(pod: KubeObject): Pick<PodFact, 'download'> {
  const { spec, status } = pod as PodShape;
  if (!spec?.initContainers?.some(({ name }) => name === isolateContainer)) return {};
  const fetch = status?.initContainerStatuses?.find(({ name }) => name === fetchContainer);
  const isDone = fetch?.state?.terminated?.exitCode === 0 || status?.phase === 'Running';
  return { download: { isDone, isExempt: pod.metadata.labels?.[downloadingLabel] !== undefined } };
}

function runOf({ state, restartCount = 0 }: Partial<ContainerStatus> = {}): Pick<PodFact, 'run'> {
  return {
    run: { sinceMs: state?.running ? timeOf(state.running.startedAt) : null, restarts: restartCount },
  };
}

/** A container runtime that starts again cannot know how its containers ended. */
function nodeResetOf(container: ContainerStatus | undefined): Pick<PodFact, 'nodeResetAtMs'> {
  const { reason, finishedAt } = container?.state?.terminated ?? container?.lastState?.terminated ?? {};
  return reason === 'Unknown' && finishedAt ? { nodeResetAtMs: timeOf(finishedAt) } : {};
}

/** Valid for one run of the container. */
function configOutcome(
  annotations: Record<string, string> | undefined,
  run = '',
): Pick<PodFact, 'refusal' | 'hasOlderCrash'> {
  const [, of, text, why = ''] =
    /^(\S+)(?: (\S+) (.*))?$/s.exec(annotations?.[configOutcomeAnnotation] ?? '') ?? [];
  if (of !== run) return {};
  return text === undefined ? { hasOlderCrash: true } : { refusal: { text, why } };
}

/** The init container that the member waits for, e.g. a backup download, or else its own container. */
function beforeMember(
  { spec, status }: PodShape,
  container: ContainerStatus | undefined,
): ContainerStatus | undefined {
  if (!isBeginning(container?.state?.waiting?.reason ?? '')) return container;
  const isSidecar = (name: string) =>
    spec?.initContainers?.some((each) => each.name === name && each.restartPolicy === 'Always');
  const isDone = ({ name, state, started }: ContainerStatus) =>
    isSidecar(name) ? started : state?.terminated?.exitCode === 0;
  return status?.initContainerStatuses?.find((each) => !isDone(each)) ?? container;
}

function sidecarsOf(
  status: PodStatus | undefined,
  member: ContainerStatus,
): Pick<PodFact, 'sidecar' | 'sidecarTrouble' | 'sidecarsRunSinceMs'> {
  const others = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])].filter(
    (each) => each !== member,
  );
  const unready = others.filter(({ ready }) => ready === false);
  const first = unready.find(({ name }) => name !== metricsName) ?? unready[0];
  const started = others.flatMap(({ state }) => (state?.running ? timeOf(state.running.startedAt) : []));
  if (!first) return started.length > 0 ? { sidecarsRunSinceMs: Math.max(...started) } : {};
  const { name, restartCount = 0 } = first;
  const trouble = podTrouble(undefined, first);
  // A container that keeps crashing is ready for a moment each time, which resets the condition's time.
  const since =
    restartCount > 2 ? member.state?.running?.startedAt : conditionOf(status, 'Ready')?.lastTransitionTime;
  return {
    sidecarTrouble: `its container ${name} is not ready (${trouble ?? 'running'})`,
    sidecar: { name, sinceMs: timeOf(since), isFailing: trouble !== null },
  };
}

const asReady = ({ conditions = [], ...status }: PodStatus = {}): PodStatus => ({
  ...status,
  conditions: conditions.map((each) => (each.type === 'Ready' ? { ...each, status: 'True' } : each)),
});

/** Whether the node has yet to grant the container's requests. */
function isResizing(asked: Container | undefined, running: ContainerStatus | undefined): boolean {
  const [wanted, has] = [asked?.resources?.requests, running?.allocatedResources];
  return has !== undefined && (has.cpu !== wanted?.cpu || has.memory !== wanted?.memory);
}

function madeWithOf(
  note: string | undefined,
  env: { name?: string }[],
  spec: PodShape['spec'],
): MadeWith | null {
  const madeWith = parseMadeWith(note);
  if (madeWith === undefined) return null;
  const { parts, ownVariables, variables, containers } = madeWith;
  const all = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const ofContainer = ([name, names]: [string, string[]]) => ({
    name,
    env: askedAmong(all.find((each) => each.name === name)?.env ?? [], names),
  });
  return {
    parts,
    env: variables ? askedAmong(env, variables) : env.slice(ownVariables).map(withValue),
    ownVariables,
    ...(containers && { containers: Object.entries(containers).map(ofContainer) }),
  };
}

const conditionOf = (status: PodStatus | undefined, type: string) =>
  status?.conditions?.find((condition) => condition.type === type);

const hasRun = (container: ContainerStatus | undefined): boolean =>
  (container?.restartCount ?? 0) > 0 ||
  container?.state?.running !== undefined ||
  container?.state?.terminated !== undefined ||
  container?.lastState?.terminated !== undefined;

/** What keeps a pod from running, in the words of the scheduler or the kubelet. */
function podTrouble(status: PodStatus | undefined, container: ContainerStatus | undefined): string | null {
  const scheduled = conditionOf(status, 'PodScheduled');
  if (scheduled?.status === 'False')
    return `${scheduled.reason ?? 'not scheduled'}: ${scheduled.message ?? ''}`;
  const waiting = container?.state?.waiting;
  if (waiting?.reason === undefined || isBeginning(waiting.reason)) return status?.reason ?? null;
  const ended = container?.lastState?.terminated;
  return `${waiting.reason}${ended ? ` (${endOf(ended)})` : waiting.message ? `: ${waiting.message}` : ''}`;
}

const isBeginning = (reason: string): boolean =>
  reason === 'ContainerCreating' || reason === 'PodInitializing';

/** Programs report a full disk with the operating system's message. Node and Go begin it in lower case. */
const tellsOfFullDisk = (text = ''): boolean => /no space left on device/i.test(text);

function withDiskError(
  problem: Problem | null,
  status?: ContainerStatus,
  container?: Container,
): Problem | null {
  if (problem?.reason !== 'ContainerFailing') return problem;
  const { state, lastState } = status ?? {};
  const text = [
    state?.waiting?.message,
    plainLog((state?.terminated ?? lastState?.terminated)?.message),
  ].join('\n');
  const diskError = diskErrorIn(
    text,
    container?.volumeMounts?.find(({ name }) => name === 'data')?.mountPath,
  );
  return { ...problem, ...(diskError && { diskError }) };
}

/** A Java stack frame, which follows the actual message. */
const isFrame = (line: string): boolean => /^\s+(at |\.\.\. \d+ )/.test(line);

/** The line that reports a full disk, or else an OOM kill, of which the log says nothing, or else the last meaningful line. */
function endOf({ exitCode, reason, message }: Terminated): string {
  const lines = plainLog(message).trim().split('\n');
  const telling =
    lines.findLast((line) => tellsOfFullDisk(line)) ??
    (reason === 'OOMKilled' ? reason : lines.findLast((line) => !isFrame(line)));
  return `exit code ${exitCode}: ${telling?.slice(0, 300) || 'no message'}`;
}

/** Reasons for which a kubelet has no image to run, from its `images` package. */
const imageReasons = [
  'ErrImagePull',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'InvalidImageName',
  'ImageInspectError',
  'RegistryUnavailable',
];

function problemOf(
  status: PodStatus | undefined,
  container: ContainerStatus | undefined,
  createdAtMs: number,
  changedFrom: string | null,
): Problem | null {
  const because = (reason: Problem['reason'], words: string, since?: string): Problem => ({
    reason,
    words,
    sinceMs: since === undefined ? createdAtMs : timeOf(since),
    runsSinceMs: null,
  });
  const scheduled = conditionOf(status, 'PodScheduled');
  if (scheduled?.status === 'False') {
    const { message: words = '', lastTransitionTime } = scheduled;
    // The PVC's phase does not help: with WaitForFirstConsumer it is Pending because the pod is.
    const isForVolume = /claim|volume|storage/i.test(words);
    const unscheduled = because('Unschedulable', words || 'not scheduled', lastTransitionTime);
    return { ...unscheduled, ...(isForVolume && { lacksVolume: true }) };
  }
  const ready = conditionOf(status, 'Ready');
  const since = ready?.lastTransitionTime;
  if (status?.phase === 'Failed') {
    const words = [status.reason ?? 'Failed', status.message].filter(Boolean).join(': ');
    return because('PodFailed', words, since);
  }
  // A pending in-place resize of a healthy container (Kubernetes 1.33+).
  const resize = conditionOf(status, 'PodResizePending');
  if (ready?.status === 'True') {
    if (resize?.status !== 'True') return null;
    const words = [resize.reason, resize.message].filter(Boolean).join(': ');
    return because('ResizePending', words, resize.lastTransitionTime);
  }
  const { state, lastState } = container ?? {};
  const { waiting, running } = state ?? {};
  const last = state?.terminated ?? lastState?.terminated;
  // An exit caused by an image change is not a failure.
  const ended = last?.containerID !== undefined && last.containerID === changedFrom ? undefined : last;
  if (waiting?.reason !== undefined && imageReasons.includes(waiting.reason))
    return because('ImagePull', `${waiting.reason}: ${waiting.message ?? ''}`, since);
  const wrongVersion = ended && !running && wrongVersionIn(ended);
  if (wrongVersion) return { ...because('ImagePull', wrongVersion, since), hasWrongVersion: true };
  if (ended) {
    const words = `${waiting?.reason ?? 'ended'} (${endOf(ended)})`;
    const runsSinceMs = running ? timeOf(running.startedAt) : null;
    return {
      ...because('ContainerFailing', words, since),
      runsSinceMs,
      ...(ended.exitCode === 0 &&
        !waiting &&
        container?.restartCount === (running ? 1 : 0) && { isCleanRestart: true }),
      ...(tellsOfFullDisk(ended.message) && { lacksRoom: true, failedRunSinceMs: timeOf(ended.startedAt) }),
      ...(permissionError.test(ended.message ?? '') && { lacksPermission: true }),
      ...(ended.reason === 'OOMKilled' && { lacksMemory: true }),
    };
  }
  if (waiting?.reason === undefined || isBeginning(waiting.reason)) return null;
  return because('ContainerFailing', `${waiting.reason}: ${waiting.message ?? ''}`, since);
}

/** dash's `cd` gives no reason. A mount point exists, so only the permission can be missing. */
const permissionError =
  /permission denied|operation not permitted|AccessDeniedException|can't cd to \/\w+$/im;
