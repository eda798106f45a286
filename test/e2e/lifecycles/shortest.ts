import { allLifecycles, inGate } from './all.ts';
import type { Lifecycle } from './lifecycle.ts';

/** The fields that a kind requires, and those that let its members run on a small machine. No field is about safety. */
const needed: Record<string, string[]> = {
  etcd: ['size', 'version'],
  redis: ['version'],
  postgres: ['version'],
  mysql: ['version', 'config'],
  mongodb: ['version', 'config'],
  zookeeper: ['version', 'pod'],
  kafka: ['version', 'config', 'pod'],
  cassandra: ['version', 'pod'],
  nats: ['version'],
  app: ['image', 'command', 'save', 'load', 'ports', 'ready', 'storage'],
};

/** Each engine from its shortest manifest, by the name of the cluster. */
export const shortestLifecycles = (engines: string[] = Object.keys(needed)): [string, Lifecycle][] =>
  engines.map((engine) => {
    const lifecycle = inGate(allLifecycles[engine] as Lifecycle);
    const fields = Object.entries(lifecycle.spec).filter(([field]) => needed[engine]?.includes(field));
    return [`shortest-${engine}`, { ...lifecycle, spec: Object.fromEntries(fields), inGate: {} }];
  });
