import { globSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { mergePatch } from '../../libs/kube/merge-patch.ts';
import type { ResourceType } from '../../libs/kube/object.ts';
import { allLifecycles, inGate } from '../e2e/lifecycles/all.ts';
import type { Fields } from './checks/objects.ts';

/** What the explorer knows of each engine, beside its driver. */

interface Traits {
  /** Laid over the example. */
  spec?: Fields;
  /** Values of `spec.config`. Every cluster starts with the first good one. */
  config?: { good: Fields[]; bad: Fields[] };
  /** For an engine whose `spec.config` names a ConfigMap. */
  configMaps?: Record<string, Fields>;
  /** The settings that the driver reports as the spec spells them. */
  reported?: string[];
  /** Without `durability: strict`, it acknowledges a write before that is on disk. */
  syncsLater?: true;
  /** It keeps its primary while that waits for its disk, so only Quorate could fail over. */
  ridesOutStalls?: true;
  /** `quorate switchover` takes it. */
  switchesOver?: true;
  /** By docs/operations/tls.md, it loads a renewed certificate without a restart. `direct`: its port begins with a TLS handshake. */
  reloadsCertificate?: 'direct' | 'negotiated';
  /** `quorate verify` can compare its members. */
  verifiesMembers?: true;
  /** By docs/operations/client-failover.md, its driver's waiter may take so much longer to leave a lost member. */
  waiterLagMs?: number;
  /** By its page in docs/engines, the PDB allows no eviction for a while after a member has started. */
  holdsPdb?: true;
  /** The uid of the official image's user. */
  uid?: number;
}

const small = { performance_schema: 'OFF', innodb_buffer_pool_size: '32M', max_connections: 120 };

const traits: Record<string, Traits> = {
  etcd: {
    reloadsCertificate: 'direct',
    switchesOver: true,
    verifiesMembers: true,
    config: {
      good: [{ 'quota-backend-bytes': 536870912 }, { 'quota-backend-bytes': 805306368 }],
      bad: [{ 'snapshot-count': 'many' }],
    },
    reported: ['quota-backend-bytes'],
  },
  postgres: {
    reloadsCertificate: 'negotiated',
    switchesOver: true,
    verifiesMembers: true,
    uid: 999,
    ridesOutStalls: true,
    config: {
      good: [{ work_mem: '32MB' }, { work_mem: '16MB' }, { max_connections: 120 }],
      bad: [{ work_mem: 'lots' }, { shared_preload_libraries: 'missing' }],
    },
    reported: ['work_mem', 'max_connections'],
  },
  mysql: {
    switchesOver: true,
    verifiesMembers: true,
    uid: 999,
    ridesOutStalls: true,
    config: {
      good: [{ name: 'small' }, { name: 'more-connections' }, { name: 'no-escapes' }],
      bad: [{ name: 'missing' }, { name: 'misspelt' }],
    },
    configMaps: {
      small,
      'more-connections': { ...small, max_connections: 140 },
      'no-escapes': { ...small, sql_mode: 'NO_BACKSLASH_ESCAPES' },
      misspelt: { ...small, max_conections: 140 },
    },
    reported: ['max_connections'],
  },
  redis: {
    reloadsCertificate: 'direct',
    switchesOver: true,
    verifiesMembers: true,
    config: {
      good: [
        { 'maxmemory-policy': 'volatile-lru' },
        { 'maxmemory-policy': 'volatile-ttl' },
        { 'cluster-node-timeout': 6000 },
      ],
      bad: [{ 'maxmemory-policy': 'oldest' }],
    },
    reported: ['maxmemory-policy', 'cluster-node-timeout'],
    syncsLater: true,
  },
  mongodb: {
    waiterLagMs: 60_000,
    switchesOver: true,
    verifiesMembers: true,
    uid: 999,
    spec: { config: { storage: { wiredTiger: { engineConfig: { cacheSizeGB: 0.25 } } } } },
    config: {
      good: [
        ...[200, 300].map((slowOpThresholdMs) => ({ operationProfiling: { slowOpThresholdMs } })),
        { replication: { oplogSizeMB: 990 } },
      ],
      bad: [{ operationProfiling: { mode: 'some' } }, { replication: { oplogSizeMB: 100000 } }],
    },
    reported: ['operationProfiling.slowOpThresholdMs'],
  },
  zookeeper: {
    verifiesMembers: true,
    config: {
      good: [{ maxSessionTimeout: 44000 }, { maxSessionTimeout: 46000 }],
      bad: [{ maxSessionTimeout: 'long' }],
    },
    reported: ['maxSessionTimeout'],
  },
  kafka: {
    uid: 1000,
    spec: { config: { 'log.cleaner.dedupe.buffer.size': 4194304 } },
    config: {
      good: [{ 'log.cleaner.backoff.ms': 20000 }, { 'num.partitions': 2 }],
      bad: [{ 'num.partitions': 'many' }],
    },
    reported: ['log.cleaner.backoff.ms', 'num.partitions'],
    syncsLater: true,
  },
  cassandra: {
    uid: 999,
    config: { good: [{ concurrent_reads: 12 }, { concurrent_reads: 16 }], bad: [{ concurent_reads: 16 }] },
    reported: ['concurrent_reads'],
    syncsLater: true,
  },
  nats: {
    config: {
      good: [{ max_payload: 2097152 }, { max_payload: 4194304 }, { jetstream: { max_memory_store: '64MB' } }],
      bad: [{ max_paylaod: 1 }, { port: 4223 }],
    },
    reported: ['max_payload'],
    holdsPdb: true,
    syncsLater: true,
  },
  // The example is a web server, which takes no writes.
  app: { spec: { ...allLifecycles['app']?.spec, storage: { path: '/data' } } },
};

export const engineNames = Object.keys(traits);

export interface Schema {
  type?: string;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema;
  enum?: unknown[];
  default?: unknown;
  minimum?: number;
  maximum?: number;
}

export interface Engine extends Traits {
  name: string;
  type: ResourceType;
  /** Of the spec, from the CRD. */
  schema: Schema;
  /** The secure example, with a version, volumes and heaps that the test machine has. `VERSIONS=default` keeps the default version. */
  spec: Fields;
  /** Those changes alone. */
  fitted: Fields;
  /** Two versions with an upgrade between them, as parts of a spec. */
  versions: { older: Fields; newer: Fields };
}

export const merged = (...specs: unknown[]): Fields =>
  specs.reduce((all, each) => mergePatch(all, each ?? {}), {}) as Fields;

/** The patch that gives up TLS. Kafka's users need it. */
export const withoutTls = (name: string): Fields => ({
  tls: null,
  allowUnencrypted: true,
  ...(name === 'kafka' && withoutLogin(name)),
});

/** The patch that gives up the login, where that is optional. */
export const withoutLogin = (name: string): Fields =>
  ['etcd', 'redis', 'nats', 'zookeeper', 'kafka'].includes(name)
    ? { password: null, allowUnauthenticated: true }
    : {};

const picked = (spec: object, ...fields: string[]): Fields =>
  Object.fromEntries(Object.entries(spec).filter(([field]) => fields.includes(field)));

const known = new Map<string, Engine>();

export function engineOf(name: string): Engine {
  const engine = known.get(name) ?? readEngine(name);
  known.set(name, engine);
  return engine;
}

function readEngine(name: string): Engine {
  const [own, lifecycle] = [traits[name], allLifecycles[name]];
  if (!own || !lifecycle) throw new Error(`there is no engine ${name}: ${engineNames.join(', ')}`);
  const { apiVersion, kind, spec } = parse(readFileSync(`deploy/examples/${name}.yaml`, 'utf8'));
  const [group, version] = apiVersion.split('/');
  const crds = globSync(`deploy/crds/*.${group}.yaml`).map((path) => readFileSync(path, 'utf8'));
  const crd = parse(crds.find((text) => text.includes(`\n    kind: ${kind}\n`)) ?? '').spec;
  // An App has no default image.
  const ofVersion = process.env['VERSIONS'] === 'default' && name !== 'app' ? [] : ['version', 'image'];
  const fitted = picked(inGate(lifecycle).spec, ...ofVersion, 'pod', 'storage', 'volumeClaimTemplate');
  return {
    ...own,
    name,
    type: { group, version, kind, plural: crd.names.plural, namespaced: true },
    schema: crd.versions[0].schema.openAPIV3Schema.properties.spec,
    fitted: merged(own.spec, fitted),
    spec: merged(spec, own.spec, fitted, own.config && { config: own.config.good[0] }),
    versions: { older: picked(lifecycle.spec, 'version', 'image'), newer: lifecycle.upgrade.spec as Fields },
  };
}
