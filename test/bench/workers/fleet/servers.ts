import { isDeepStrictEqual } from 'node:util';
import { roles } from '../../../../libs/engines/postgres/rules.ts';
import { postgresSimulator } from '../../../../libs/engines/postgres/simulator/simulator.ts';
import { type KubeObject, labels, resourceTypes } from '../../../../libs/kube/object.ts';
import { configAnnotation, firstStartAnnotation } from '../../../../libs/members/provision/pod.ts';
import type { Disk, Process } from '../../../../libs/members/simulator/node.ts';
import type { Pod } from '../../../../libs/members/simulator/pod.ts';
import { podStatus } from '../../../../libs/members/simulator/pod-status.ts';
import { expectedVersion } from '../../../../libs/members/simulator/version.ts';
import type { Store } from '../../../../libs/sandbox/store.ts';

/** The servers of one cluster, with the kubelets that run them. PostgreSQL's simulator stands in for the servers. */

export interface Place {
  namespace: string;
  name: string;
  /** The node of each member, by its number. */
  nodeOf(number: number): string;
  /** The first three parts of its pods' addresses. */
  network: string;
}

/** A replica notices that its primary is gone after `wal_receiver_timeout`. */
export const receiverTimeoutMs = 5000;

/** How long a kubelet takes to act on a change, and a replica to connect. */
const reactionMs = 200;

const { pod: podType } = resourceTypes;

export class Servers {
  readonly place: Place;
  /** By member. */
  readonly disks: Map<string, Disk>;
  readonly simulator = postgresSimulator({
    disks: () => this.disks,
    isOpen: () => true,
    podOf: (name) => this.pods().find(({ metadata }) => metadata.name === name),
    found: () => this.#primary()?.metadata.name,
  });
  readonly #store: Store;
  /** By pod uid. */
  readonly #processes = new Map<string, Process>();
  #lostNode: string | undefined;
  #reactsFromMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(store: Store, place: Place, disks = new Map<string, Disk>()) {
    this.#store = store;
    this.place = place;
    this.disks = disks;
  }

  pods(): Pod[] {
    const { namespace, name } = this.place;
    const isOwn = ({ metadata }: KubeObject): boolean => metadata.labels?.[labels.cluster] === name;
    return this.#store.list(podType, namespace).filter(isOwn) as Pod[];
  }

  /** Whether the primary's Service leads to a server that commits writes. */
  isWritable(): boolean {
    const primary = this.#primary();
    const isUp = primary !== undefined && primary.spec.nodeName !== this.#lostNode;
    return isUp && this.simulator.isPromoted(primary.metadata.name) && this.simulator.commits(() => true);
  }

  /** Whether a packet to this address is lost. */
  isSilent(ip: string): boolean {
    return [...this.#processes.values()].some((each) => each.ip === ip && each.frozenTicks > 0);
  }

  /** Returns the roles of the members that it had. */
  lose(node: string): string[] {
    const lost = this.pods().filter(({ spec }) => spec.nodeName === node);
    if (lost.length === 0) return [];
    this.#lostNode = node;
    for (const { metadata } of lost) {
      const process = this.#processes.get(metadata.uid ?? '');
      if (process) process.frozenTicks = Number.POSITIVE_INFINITY;
    }
    this.stop();
    this.#reactsFromMs = performance.now() + receiverTimeoutMs;
    this.changed();
    return lost.map(({ metadata }) => metadata.labels?.[labels.role] ?? '');
  }

  /** Only a cluster in which something has happened costs CPU. */
  changed(): void {
    this.#timer ??= setTimeout(
      () => {
        this.#timer = undefined;
        this.react();
      },
      Math.max(reactionMs, this.#reactsFromMs - performance.now()),
    );
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** Starts and ends the servers as their pods say, lets them replicate, and reports their readiness. */
  react(): void {
    const pods = this.pods().filter(({ spec }) => !spec.nodeName || spec.nodeName !== this.#lostNode);
    for (const pod of pods) {
      const { namespace, name, uid = '', deletionTimestamp } = pod.metadata;
      if (deletionTimestamp !== undefined) {
        this.#processes.delete(uid);
        this.#store.delete(podType, namespace, name, { gracePeriodSeconds: 0 });
      } else if (this.#processes.get(uid)?.image !== pod.spec.containers[0]?.image) this.#start(pod);
    }
    const running = [...this.#processes.values()].filter(({ frozenTicks }) => frozenTicks === 0);
    // The first lets a new replica clone, and the second lets it connect.
    for (let count = 0; count < 2; count++) this.simulator.tick(running);
    for (const pod of pods) this.#report(pod);
  }

  #primary(): Pod | undefined {
    const primaries = this.pods().filter(({ metadata }) => metadata.labels?.[labels.role] === roles.primary);
    return primaries.length === 1 ? primaries[0] : undefined;
  }

  #start(pod: Pod): void {
    const { name, uid = '', annotations = {} } = pod.metadata;
    const { image = '', command = [] } = pod.spec.containers[0] ?? {};
    const disk = this.disks.get(name) ?? {};
    this.disks.set(name, disk);
    const process: Process = {
      name,
      ip: `${this.place.network}.${numberOf(pod)}`,
      image,
      version: expectedVersion(pod, image),
      command: command.map((each) =>
        each === '$(FIRST_START)' ? (annotations[firstStartAnnotation] ?? '') : each,
      ),
      settings: annotations[configAnnotation] ?? '',
      disk,
      frozenTicks: 0,
      hiddenTicks: 0,
    };
    const failure = this.simulator.start(process);
    if (failure !== undefined) throw new Error(`${name} does not start: ${failure}`);
    this.#processes.set(uid, process);
  }

  #report(pod: Pod): void {
    const { namespace, name, uid = '', creationTimestamp: startedAt } = pod.metadata;
    const process = this.#processes.get(uid);
    if (!process) return;
    const container = {
      name: 'postgres',
      containerID: `${uid}/${process.image}`,
      restartCount: 0,
      state: { running: { startedAt } },
      ready: this.simulator.isReady(process),
    };
    const reported = podStatus(pod, container, undefined, new Date().toISOString());
    const status = { phase: 'Running', podIP: process.ip, ...reported };
    if (isDeepStrictEqual(pod.status, status)) return;
    const nodeName = this.place.nodeOf(numberOf(pod));
    this.#store.update(podType, namespace, name, (current) => ({
      ...current,
      spec: { ...(current['spec'] as object), nodeName },
      status,
    }));
  }
}

const numberOf = ({ metadata }: KubeObject): number => Number(metadata.labels?.[labels.member]);
