import { connectKube, type WatchableKube } from '../../../libs/kube/client.ts';
import { type KubeObject, type ResourceType, resourceTypes } from '../../../libs/kube/object.ts';
import { serviceHosts } from '../../../libs/sandbox/node/hosts.ts';
import type { Place } from '../../e2e/bench/start.ts';
import { type Fields, isPrimary, nodeOf, type Seen } from '../checks/objects.ts';
import type { Engine } from '../engines.ts';
import type { Step } from '../step.ts';

const requestType = (kind: 'Backup' | 'Restore'): ResourceType => ({
  ...{ group: 'quorate.io', version: 'v1alpha1', namespaced: true },
  ...{ kind, plural: `${kind.toLowerCase()}s` },
});

/** The database cluster of a history, as the Kubernetes API shows it. */
export class Cluster {
  readonly name = 'db';
  readonly engine: Engine;
  readonly place: Place;
  readonly namespace: string;
  /** Of its tenant. The step that needs it creates it. */
  readonly teamNamespace: string;
  /** As the CLI takes it. */
  readonly key: string;
  readonly kube: WatchableKube;
  /** These four are as of the last `refresh`. */
  resource: Seen | undefined;
  pods: Seen[] = [];
  members: Seen[] = [];
  secrets: Seen[] = [];
  /** The members that led when the round began. */
  leaders: string[] = [];
  #quorateNode: string | undefined;

  constructor(engine: Engine, place: Place) {
    this.engine = engine;
    this.place = place;
    this.namespace = place.namespace;
    this.teamNamespace = `${place.namespace}-team`;
    this.key = `${engine.name}/${place.namespace}/${this.name}`;
    this.kube = connectKube({
      id: 'local',
      kubeconfigPath: place.kubectl.kubeconfigPath,
      fieldManager: 'explorer',
      isStrict: true,
    });
  }

  async list(type: ResourceType, namespace = this.namespace): Promise<Seen[]> {
    return (await this.kube.list(type, { namespace })).items as Seen[];
  }

  requests(kind: 'Backup' | 'Restore'): Promise<Seen[]> {
    return this.list(requestType(kind));
  }

  async refresh(): Promise<void> {
    const types = [this.engine.type, resourceTypes.pod, resourceTypes.secret];
    const [resources = [], pods = [], secrets = []] = await Promise.all(types.map((type) => this.list(type)));
    this.#see(resources.find(({ metadata }) => metadata.name === this.name));
    [this.pods, this.secrets] = [pods, secrets];
    this.members = pods.filter(({ metadata }) => this.isMember(metadata.name));
  }

  isMember(podName: string): boolean {
    return RegExp(`^${this.name}-\\d+$`).test(podName);
  }

  /** What DNS would answer, as a hosts file. */
  async hosts(): Promise<string> {
    const services = await this.list(resourceTypes.service);
    return serviceHosts(services as KubeObject[], this.pods as KubeObject[], this.namespace);
  }

  /** The node of Quorate's main pod, or of its NATS, or of its Redis. */
  async locateQuorate(): Promise<string> {
    const { bench } = this.place;
    const { items } =
      bench.kubernetes === 'real'
        ? await this.kube.list(resourceTypes.pod, { namespace: bench.operatorNamespace })
        : { items: [] };
    const named = (pattern: RegExp) => (items as Seen[]).find(({ metadata }) => pattern.test(metadata.name));
    const main = named(/(operator|nats)-0$/) ?? named(/redis-0$/);
    if (!main) throw new Error('Quorate has no main pod');
    this.#quorateNode = nodeOf(main);
    return this.#quorateNode;
  }

  /** A list that began before an edit may end after it. */
  #see(resource: Seen | undefined): void {
    const isOlder =
      resource?.metadata.uid === this.resource?.metadata.uid &&
      Number(resource?.metadata.generation) < Number(this.resource?.metadata.generation);
    if (!isOlder) this.resource = resource;
  }

  /** All that Quorate has made for it. */
  async objects(): Promise<Seen[]> {
    const { pod, claim, service, budget, networkPolicy, secret, configMap } = resourceTypes;
    const all = await Promise.all(
      [pod, claim, service, budget, networkPolicy, secret, configMap].map((type) => this.list(type)),
    );
    return all.flat().filter(({ metadata }) => metadata.labels?.['quorate.io/cluster'] === this.name);
  }

  secretName(ending: string): string {
    return `${this.name}-${ending}`;
  }

  secret(name: string): Seen | undefined {
    return this.secrets.find(({ metadata }) => metadata.name === name);
  }

  /** Labels and the status help to aim a fault. No check depends on the aim. */
  member(role: Step['member'] = 'leader'): Seen | undefined {
    const { members, resource } = this;
    const leading = resource?.status?.placement?.nodes.find(({ loss }) => loss === 'Failover')?.name;
    const led = ({ metadata }: Seen): boolean => this.leaders.includes(metadata.name);
    const leader =
      members.find(isPrimary) ??
      members.find(led) ??
      members.find((pod) => nodeOf(pod) === leading) ??
      members[0];
    if (role === 'beside-quorate') return members.find((pod) => nodeOf(pod) === this.#quorateNode);
    if (role === 'leader') return leader;
    return members.filter((pod) => pod !== leader && !led(pod)).at(role === 'follower' ? 0 : -1) ?? leader;
  }

  manifest(spec: Fields, name: string = this.name, { group, version, kind } = this.engine.type): KubeObject {
    return { apiVersion: `${group}/${version}`, kind, metadata: { name, namespace: this.namespace }, spec };
  }

  async patch(patch: Fields): Promise<void> {
    this.#see((await this.kube.patch(this.engine.type, this.namespace, this.name, patch)) as Seen);
  }

  annotate(key: string, value: string | null): Promise<void> {
    return this.patch({ metadata: { annotations: { [key]: value } } });
  }

  /** Creates a Restore with the name of its Backup. */
  async restore(backup: string, name: string, spec: Fields, at?: string): Promise<void> {
    const type = requestType('Restore');
    await this.kube.create(type, this.manifest({ backup, at, cluster: { name, spec } }, backup, type));
  }

  /** Deletes a cluster of this namespace with its data. Its pods get no time to shut down, so that they free the CPUs. */
  async remove(name: string): Promise<void> {
    const { plural, group } = this.engine.type;
    const { run } = this.place.kubectl;
    await run('delete', `${plural}.${group}`, name, '--ignore-not-found', '--wait=false');
    await run('delete', 'pods,pvc', '-l', `quorate.io/cluster=${name}`, '--grace-period=1', '--wait=false');
  }
}
