import { resourceTypes } from '../../../libs/kube/object.ts';
import { entriesOf, type Fields, type Seen } from '../checks/objects.ts';
import type { Binding } from '../clients/driver.ts';
import type { Run } from '../run/run.ts';
import { becomesReady } from '../run/settle.ts';
import type { Operation } from './operation.ts';

/** Kafka's `spec.listeners`. A real client uses each, and so has to reach every broker at the address that it advertises. */

interface Listener extends Fields {
  name: string;
  port: number;
  tls: boolean;
  authentication: string;
  host?: string;
  nodePort?: number;
}

const rights = { reads: ['explore'], writes: ['explore'] };
const user = { name: 'reports', secret: 'other-password', clientCertificate: true, ...rights };

/** Kubernetes assigns these last. */
const fixedPorts = Array.from({ length: 85 }, (_, index) => 30_001 + index);

async function freeNodePorts({ cluster }: Run): Promise<number[]> {
  const { items } = await cluster.kube.list(resourceTypes.service, {});
  const ports = (items as Seen[]).flatMap(({ spec }) => (spec?.['ports'] ?? []) as { nodePort?: number }[]);
  return fixedPorts.filter((port) => !ports.some(({ nodePort }) => nodePort === port));
}

async function listenersFor(run: Run): Promise<Listener[]> {
  const { name, namespace, place, members } = run.cluster;
  const serviceHost = (ending: string): string => `${name}-cloud-${ending}.${namespace}.svc`;
  const everywhere: Listener[] = [
    { name: 'plain', port: 9092, tls: false, authentication: 'none' },
    { name: 'login', port: 9093, tls: true, authentication: 'scram-sha-512' },
    { name: 'mutual', port: 9101, tls: true, authentication: 'tls' },
    // Nothing gives a LoadBalancer an address, so its brokers advertise the names of their Services.
    {
      ...{ name: 'cloud', port: 9102, tls: true, authentication: 'scram-sha-512' },
      ...{ type: 'LoadBalancer', host: serviceHost('bootstrap') },
      brokers: [1, 2, 3, 4, 5].map((slot) => ({ advertisedHost: serviceHost(`broker-${slot}`) })),
    },
  ];
  const host: string = Object(members[0]?.status).hostIP ?? '';
  // The sandbox has no node ports, and `host` takes no IPv6 address.
  if (place.bench.kubernetes === 'sandbox' || host.includes(':')) return everywhere;
  const [nodePort = 0, ...others] = await freeNodePorts(run);
  const brokers = others.slice(0, 3).map((each) => ({ nodePort: each }));
  const onNodes = { type: 'NodePort', host };
  return [
    ...everywhere,
    {
      name: 'external',
      port: 9094,
      tls: false,
      authentication: 'scram-sha-512',
      ...onNodes,
      nodePort,
      brokers,
    },
    { name: 'open', port: 9103, tls: true, authentication: 'none', ...onNodes },
  ];
}

/** What the manual tells a client of this listener to use. */
async function bindingFor({ cluster }: Run, listener: Listener): Promise<Binding> {
  const { name, port, tls, authentication, type, host = '' } = listener;
  const secret = entriesOf(cluster.secret(`${cluster.name}-${user.name}-binding`));
  const bootstrap = `${cluster.name}-${name}-bootstrap`;
  const service = (await cluster.list(resourceTypes.service)).find(
    ({ metadata }) => metadata.name === bootstrap,
  );
  const nodePort = listener.nodePort ?? Object(service?.spec?.['ports'])[0]?.nodePort;
  const keys = [
    ...(tls ? ['ca.crt'] : []),
    ...(authentication === 'tls' ? ['tls.crt', 'tls.key'] : []),
    ...(authentication === 'scram-sha-512' ? ['username', 'password'] : []),
  ];
  return {
    host: host || `${bootstrap}.${cluster.namespace}.svc`,
    port: String(type === 'NodePort' ? nodePort : port),
    ...Object.fromEntries(keys.map((key) => [key, secret[key] ?? ''])),
  };
}

async function whyFails(run: Run, listener: Listener): Promise<string | undefined> {
  const { application } = run;
  let failure = '';
  const works = async (): Promise<boolean> => {
    try {
      const binding = await bindingFor(run, listener);
      await application.writeAs(binding);
      return Object.keys(await application.readAll(binding)).length > 0;
    } catch (error) {
      failure = String(error);
      return false;
    }
  };
  if (!(await run.until(works, 70_000))) return `its client cannot write and read: ${failure}`;
  if (listener.authentication === 'none') return undefined;
  const stranger = await bindingFor(run, { ...listener, authentication: 'none' });
  return application.logIn(stranger).then(
    () => 'it admits a client without a login',
    () => undefined,
  );
}

export const listeners: Record<string, Operation> = {
  /** One of each kind, with a user for those that have a login. */
  'add-listeners': {
    async run(run) {
      await run.spec.add({ listeners: await listenersFor(run), anonymous: rights, users: [user] }, false);
    },
  },
  'check-listeners': {
    async run(run) {
      if (!(await becomesReady(run))) return;
      for (const listener of (run.spec.current()['listeners'] ?? []) as Listener[]) {
        const why = await whyFails(run, listener);
        run.timeline.add('result', `the listener ${listener.name}: ${why ?? 'works'}`);
        if (why)
          run.report([{ rule: 'spec-applied-untrue', evidence: `the listener ${listener.name}: ${why}` }]);
      }
    },
  },
};
