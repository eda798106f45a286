import { QuorateError } from '../../errors/catalogue.ts';
import type { ExecResult } from '../../kube/exec.ts';
import { createMemoryKube, type MemoryKube } from '../../kube/memory-kube.ts';
import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import { fetchJob, jobVariable, type Share } from '../backup/job.ts';
import {
  changedFromAnnotation,
  commandAnnotation,
  configAnnotation,
  firstStartAnnotation,
} from '../provision/pod.ts';
import { type MemberTls, parseMemberTls, tlsAnnotation } from '../state/tls.ts';
import { tenantKinds, typeOf } from '../tenants/resources.ts';
import { endSearch } from './finder.ts';
import { placeLog } from './log-volume.ts';
import { type Machines, simulatedMachines } from './machines.ts';
import { extraPvcNames, isDeleting, type Pod, pvcName, uidOf } from './pod.ts';
import { afterReboot, type Flaw, failedMount, podStatus } from './pod-status.ts';
import { exposeServices } from './services.ts';
import { expectedVersion, versionRefusal } from './version.ts';
import type { BadDisk } from './volumes.ts';

/**
 * An in-memory Kubernetes. Each tick simulates the scheduler, the kubelet and the volume controllers. The containers
 * run a database simulator.
 */

/** The process of a member, as its container runs it. */
export interface Process {
  /** The member. */
  name: string;
  ip: string;
  image: string;
  /** Of the server, if the image's tag need not tell it. See `serverVersion`. */
  version?: string | undefined;
  command: string[];
  /** The value of `SETTINGS`. */
  settings: string;
  /** The pod's TLS mode when the process started. */
  tls?: MemberTls | undefined;
  /** The pod's command, see `commandAnnotation`. */
  instruction?: string | undefined;
  /** The volume's content, which lives as long as the volume. */
  disk: Disk;
  /** Its share of the backup to restore into an empty volume. */
  share?: Share | undefined;
  /** Ticks for which it is stopped as by SIGSTOP. */
  frozenTicks: number;
  /** Ticks for which it runs but is unreachable for Quorate. */
  hiddenTicks: number;
  /** It reaches no other member. Read it through network.ts. */
  isCutOff?: boolean;
  /** Set beyond a partition. */
  side?: 'far' | undefined;
  badDisk?: BadDisk | undefined;
}

export type Disk = Record<string, unknown>;

/** A database simulator: only the behaviour that plans depend on. */
export interface Simulator {
  /** Starts a process. Returns its termination message if it exits immediately. */
  start(process: Process): string | undefined;
  /** Whether the member is ready for clients. */
  isReady(process: Process): boolean;
  /** Simulates `kubectl exec`. If absent, no command can run. */
  exec?(process: Process, command: string[]): ExecResult;
  /** Half a second passes for all processes that run. */
  tick(running: Process[]): void;
}

export interface SimulatedNode {
  kube: MemoryKube;
  machines: Machines;
  nowMs(): number;
  tick(): void;
  /** Moves the clock, while nothing else happens. */
  skip(ms: number): void;
  /** The processes that run, frozen ones included. */
  running(): Process[];
  /** Members still running although their pod was deleted or its image changed. They can stop at any moment. */
  ending(): string[];
  /** The content of the persistent volumes, by member name. */
  disks(): Map<string, Disk>;
  /** The content of the PVC of an extra volume. */
  extraDiskOf(claim: KubeObject): Disk;
  /** Kills the process. Its container restarts it. */
  kill(name: string): void;
  /**
   * Adds an observed object. A pod whose member answered continues with this disk. Any other stays as it is until it
   * is changed or replaced.
   */
  seed(object: KubeObject, disk?: Disk): void;
  /** A process or its readiness has changed since the last tick, so neither its peers nor its kubelet know yet. */
  hasUnnoticedChange(): boolean;
  /** Ongoing external faults. */
  disturbances: Disturbances;
}

export interface Disturbances {
  /** For how many ticks the kubelet does not see that a pod has another image. */
  slowTicks: number;
  /** For how many ticks no probe finishes, so that each container keeps its readiness. */
  slowProbeTicks?: number;
  /** For how many ticks no pod is scheduled. */
  unschedulableTicks: number;
  /** StorageClasses that do not exist. */
  missingClasses?: string[];
  /** Images that no registry has. */
  missingImages: Set<string>;
  /** The version of the server in an image with a full reference. By default it is the one that the pod expects. */
  imageVersions?: Map<string, string>;
  /** By the uid of the PVC, or of a pod without one. */
  badDisks?: Map<string, BadDisk>;
  /** From the next tick on, these members reach only each other, also after a restart. */
  partitioned?: string[];
  /** The kubelet's words for the flaw `unmounted`. */
  mountFailure?: string;
  /** What is wrong with this pod, if anything. */
  flawOf?(pod: Pod): Flaw | undefined;
}

export const tickMs = 500;

/** `container`: the members' container, named after the engine. `network`: the prefix of pod IPs. */
export function simulatedNode(
  container: string,
  simulator: Simulator,
  startMs = 1_000_000,
  network = '10.0',
): SimulatedNode {
  let nowMs = startMs;
  let given = 0;
  const next = () => ++given;
  const { pod: podType, claim: pvcType, secret: secretType } = resourceTypes;
  const kube = createMemoryKube({ ending: [podType, pvcType], now: () => nowMs, exec, admit });
  const machines = simulatedMachines(kube);
  const processes = new Map<string, Process>();
  const disks = new Map<string, Disk>();
  const extraDisks = new Map<string, Disk>();
  /** The images of pods that something outside keeps from running. */
  const stuck = new Map<string, string>();
  const disturbances: Disturbances = {
    slowTicks: 0,
    unschedulableTicks: 0,
    missingImages: new Set(),
    badDisks: new Map(),
  };
  const time = () => new Date(nowMs).toISOString();
  const pods = () => kube.kept(podType) as Pod[];
  const pvcOf = (pod: Pod) => kube.kept(pvcType).find(({ metadata }) => metadata.name === pvcName(pod));
  const extraPvcsOf = (pod: Pod) =>
    extraPvcNames(pod).map((name) => kube.kept(pvcType).find(({ metadata }) => metadata.name === name));
  const badDiskOf = (pod: Pod) => disturbances.badDisks?.get(uidOf(pvcOf(pod) ?? pod));
  const memberOf = ({ spec }: Pod) => spec.containers.find(({ name }) => name === container);
  const sideOf = ({ metadata }: Pod) =>
    disturbances.partitioned?.includes(metadata.name) ? 'far' : undefined;
  const isReady = (process: Process) => process.frozenTicks === 0 && simulator.isReady(process);
  const stateOf = (process: Process, ready: boolean) =>
    [process.name, process.frozenTicks > 0, process.isCutOff === true, ready].join();
  let noticed = new Set<string>();

  async function exec({ name }: { name: string }, command: string[]): Promise<ExecResult> {
    const process = [...processes.values()].find((each) => each.name === name);
    const isReached = process && process.frozenTicks === 0 && process.hiddenTicks === 0;
    if (!isReached || !simulator.exec) throw new QuorateError('KUBE_UNREACHABLE', `no answer from ${name}`);
    return simulator.exec(process, command);
  }

  const has = (pod: Pod, flaw: Flaw): boolean => disturbances.flawOf?.(pod) === flaw;

  function admit(object: KubeObject): void {
    if (object.kind === podType.kind && has(object as Pod, 'refused'))
      throw new QuorateError('KUBE_ADMISSION_REFUSED', `pods "${object.metadata.name}" is forbidden`);
  }

  /** An address that no pod has, including seeded ones. */
  function newAddress(): string {
    const address = `${network}.${given >> 8}.${next() & 255}`;
    return pods().some(({ status }) => status?.podIP === address) ? newAddress() : address;
  }

  function setStatus(pod: Pod, status: Partial<NonNullable<Pod['status']>>): void {
    pod.status = { ...pod.status, ...status };
  }

  function end(pod: Pod): void {
    // A simulator takes a frozen process for one that still runs.
    Object.assign(processes.get(uidOf(pod)) ?? {}, { frozenTicks: 0 });
    processes.delete(uidOf(pod));
  }

  function endPods(): void {
    // Force-deleted pods.
    const left = pods().map(uidOf);
    for (const uid of processes.keys()) if (!left.includes(uid)) end({ metadata: { uid } } as Pod);
    for (const pod of pods()) {
      const state = machines.stateOf(pod.spec.nodeName);
      if (state === 'off') {
        end(pod);
        tell(pod, pod.status?.containerStatuses?.[0] ?? {}, false);
      }
      if (state === 'off' || (state === 'up' && !isDeleting(pod))) continue;
      const kind = state === 'up' && badDiskOf(pod)?.kind;
      if (kind === 'unkillable') continue;
      end(pod);
      if (kind === 'hung') {
        tell(pod, pod.status?.containerStatuses?.[0] ?? {}, false);
        continue;
      }
      disks.delete(uidOf(pod));
      kube.remove(podType, pod);
    }
    for (const claim of kube.kept(pvcType).filter(isDeleting)) {
      const isUsed = pods().some(
        (pod) =>
          [pvcName(pod), ...extraPvcNames(pod)].includes(claim.metadata.name) &&
          pod.status?.phase === 'Running',
      );
      if (isUsed) continue;
      disks.delete(uidOf(claim));
      kube.remove(pvcType, claim);
    }
  }

  function schedule(pod: Pod): void {
    const claim = pvcOf(pod);
    if (has(pod, 'ignored')) return;
    const all = pvcName(pod) === undefined ? [] : [claim, ...extraPvcsOf(pod)];
    const isHeld = all.some(
      (each) =>
        !each ||
        isDeleting(each) ||
        disturbances.missingClasses?.includes(Object(each['spec']).storageClassName),
    );
    const nodeName =
      isHeld || disturbances.unschedulableTicks > 0 || has(pod, 'unschedulable')
        ? undefined
        : (pod.spec.nodeName ?? machines.place(claim));
    if (nodeName === undefined) {
      const message = isHeld ? `persistentvolumeclaim "${pvcName(pod)}" not found` : 'no node takes it';
      const condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message };
      const lastTransitionTime = pod.metadata.creationTimestamp ?? time();
      setStatus(pod, { phase: 'Pending', conditions: [{ ...condition, lastTransitionTime }] });
      return;
    }
    pod.spec.nodeName = nodeName;
    for (const each of all) if (each) each['status'] = { phase: 'Bound' };
    setStatus(pod, { phase: 'Running', podIP: newAddress(), conditions: [] });
  }

  function extraDiskOf(claim: KubeObject): Disk {
    const disk = extraDisks.get(uidOf(claim)) ?? {};
    extraDisks.set(uidOf(claim), disk);
    return disk;
  }

  function whyCrashing(pod: Pod): string | undefined {
    if (badDiskOf(pod)?.kind === 'failed') return 'Input/output error';
    return has(pod, 'crashing') ? 'it cannot start' : undefined;
  }

  function run(pod: Pod): void {
    const member = memberOf(pod);
    if (!member || isDeleting(pod)) return;
    const { image } = member;
    if (has(pod, 'unmounted') && !pod.status?.containerStatuses?.[0]?.containerID) {
      kube.put(
        resourceTypes.event,
        failedMount(
          pod,
          disturbances.mountFailure ?? 'MountVolume.SetUp failed: configmap "missing" not found',
        ),
      );
      tell(pod, { state: { waiting: { reason: 'ContainerCreating' } } }, false);
      return;
    }
    const badDisk = badDiskOf(pod);
    if (badDisk?.kind === 'unmountable') {
      kube.put(resourceTypes.event, failedMount(pod, 'stat: input/output error'));
      tell(pod, afterReboot(pod, badDisk.sinceMs), false);
      return;
    }
    if (disturbances.missingImages.has(image)) {
      const waiting = { reason: 'ImagePullBackOff', message: `Back-off pulling image "${image}"` };
      // The kubelet still reports the previous container, if any.
      const [{ containerID } = {}] = pod.status?.containerStatuses ?? [];
      const before = containerID && { containerID, lastState: { terminated: { containerID, exitCode: 0 } } };
      tell(pod, { ...before, state: { waiting } }, false);
      return;
    }
    const volume = uidOf(pvcOf(pod) ?? pod);
    const disk = disks.get(volume) ?? {};
    disks.set(volume, disk);
    const process = processFor(pod, disk);
    const refusal = versionRefusal(pod, process);
    const [log] = extraPvcsOf(pod).map((each) => each && extraDiskOf(each));
    const unplaced = refusal ? undefined : placeLog(member.env ?? [], disk, log);
    const lastWords = refusal ?? unplaced?.message ?? whyCrashing(pod) ?? simulator.start(process);
    // The time distinguishes it from observed container IDs in a forecast.
    const containerID = `container-${nowMs}-${next()}`;
    if (lastWords === undefined) {
      processes.set(uidOf(pod), process);
      tell(pod, { containerID, state: { running: { startedAt: time() } } }, false);
      return;
    }
    const terminated = { containerID, exitCode: refusal ? 78 : 1, message: lastWords, ...unplaced };
    const waiting = { reason: 'CrashLoopBackOff', message: 'back-off' };
    tell(pod, { containerID, state: { waiting }, lastState: { terminated } }, false);
  }

  function tell(pod: Pod, status: object, ready: boolean): void {
    const { containerID, restartCount: before = 0 } = Object(pod.status?.containerStatuses?.[0]);
    const restartCount =
      before + Number(containerID !== undefined && containerID !== Object(status).containerID);
    const member = { ...status, name: container, ready, restartCount };
    setStatus(pod, podStatus(pod, member, disturbances.flawOf?.(pod), time()));
  }

  function processFor(pod: Pod, disk: Disk): Process {
    const { image = '', command: given = [] } = memberOf(pod) ?? {};
    const { name, annotations } = pod.metadata;
    const firstStart = annotations?.[firstStartAnnotation] ?? '';
    const command = given.map((argument) => argument.replace('$(FIRST_START)', firstStart));
    const job = pod.spec.initContainers
      ?.flatMap(({ env = [] }) => env)
      .find((each) => each.name === jobVariable);
    const share = job && fetchJob.parse(JSON.parse(job.value)).share;
    const settings = annotations?.[configAnnotation] ?? '';
    const tls = parseMemberTls(annotations?.[tlsAnnotation]);
    const ip = pod.status?.podIP ?? '';
    const version = disturbances.imageVersions?.get(image) ?? expectedVersion(pod, image);
    return {
      name,
      ip,
      image,
      version,
      command,
      settings,
      tls,
      disk,
      share,
      side: sideOf(pod),
      frozenTicks: 0,
      hiddenTicks: 0,
    };
  }

  return {
    kube,
    machines,
    nowMs: () => nowMs,
    skip(ms) {
      nowMs += ms;
    },
    seed(object, disk) {
      const type = [...Object.values(resourceTypes), ...tenantKinds.map(typeOf)].find(
        ({ kind }) => kind === object.kind,
      );
      if (!type) return;
      kube.put(type, structuredClone(object));
      // Members track the password Secret's version, and would restart if it changed.
      const put = kube.kept(type).find((each) => uidOf(each) === uidOf(object));
      if (put && type.kind === secretType.kind) {
        const { resourceVersion } = object.metadata;
        if (resourceVersion !== undefined) put.metadata.resourceVersion = resourceVersion;
      }
      if (type.kind !== podType.kind) return;
      const pod = pods().find((each) => uidOf(each) === uidOf(object));
      if (!pod) return;
      machines.seed(pod, pvcOf(pod));
      if (disk) {
        const process = processFor(pod, disk);
        // The container is still the old one. The kubelet is about to restart it with the new image.
        const running = pod.status?.containerStatuses?.[0]?.containerID;
        const isBefore =
          running !== undefined && pod.metadata.annotations?.[changedFromAnnotation] === running;
        if (isBefore) process.image = '';
        disks.set(uidOf(pvcOf(pod) ?? pod), disk);
        if (simulator.start(process) === undefined) processes.set(uidOf(pod), process);
      } else if (pod.status?.podIP !== undefined) stuck.set(uidOf(pod), memberOf(pod)?.image ?? '');
    },
    extraDiskOf,
    disturbances,
    hasUnnoticedChange: () =>
      noticed.size !== processes.size ||
      [...processes.values()].some((each) => !noticed.has(stateOf(each, isReady(each)))),
    running: () => [...processes.values()],
    ending: () =>
      pods()
        .filter((pod) => {
          const process = processes.get(uidOf(pod));
          return process !== undefined && (isDeleting(pod) || process.image !== memberOf(pod)?.image);
        })
        .map(({ metadata }) => metadata.name),
    disks() {
      const lasting = pods().filter((pod) => pvcName(pod) === undefined && pod.status?.phase !== 'Failed');
      const volumes = [...lasting, ...kube.kept(pvcType).filter(controllerOf)].filter(
        (volume) => !isDeleting(volume),
      );
      return new Map(
        volumes.flatMap((volume) => {
          const disk = disks.get(uidOf(volume));
          return disk ? [[volume.metadata.name, disk]] : [];
        }),
      );
    },
    kill(name) {
      const pod = pods().find(({ metadata }) => metadata.name === name);
      if (pod) end(pod);
    },
    tick() {
      nowMs += tickMs;
      exposeServices(kube, next);
      endPods();
      for (const pod of pods()) {
        if (pod.status?.phase === 'Failed') {
          end(pod);
          continue;
        }
        endSearch(pod, nowMs);
        if (pod.status?.phase === 'Succeeded') continue;
        if (pod.status?.podIP === undefined) schedule(pod);
        if (pod.status?.podIP === undefined || machines.stateOf(pod.spec.nodeName) === 'off') continue;
        const process = processes.get(uidOf(pod));
        const image = memberOf(pod)?.image;
        if (process?.image === image || stuck.get(uidOf(pod)) === image) continue;
        if (process && disturbances.slowTicks > 0) continue;
        end(pod);
        run(pod);
      }
      for (const pod of pods()) {
        const process = processes.get(uidOf(pod));
        if (process)
          Object.assign(process, {
            instruction: pod.metadata.annotations?.[commandAnnotation],
            badDisk: badDiskOf(pod),
            side: sideOf(pod),
          });
      }
      disturbances.slowTicks = Math.max(0, disturbances.slowTicks - 1);
      disturbances.unschedulableTicks = Math.max(0, disturbances.unschedulableTicks - 1);
      simulator.tick([...processes.values()].filter(({ frozenTicks }) => frozenTicks === 0));
      const { slowProbeTicks = 0 } = disturbances;
      disturbances.slowProbeTicks = Math.max(0, slowProbeTicks - 1);
      noticed = new Set();
      for (const pod of pods()) {
        const process = processes.get(uidOf(pod));
        if (!process) continue;
        const [status = {}] = pod.status?.containerStatuses ?? [];
        const ready = slowProbeTicks > 0 ? Object(status).ready === true : isReady(process);
        tell(pod, status, ready);
        noticed.add(stateOf(process, ready));
        process.frozenTicks = Math.max(0, process.frozenTicks - 1);
        process.hiddenTicks = Math.max(0, process.hiddenTicks - 1);
      }
    },
  };
}
