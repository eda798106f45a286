import { z } from 'zod';
import type { Protection } from '../../reconciler/protection.ts';
import type { ClusterBackup } from './backup.ts';
import { hasPersistence } from './persistence.ts';
import type { SourceSpec } from './source.ts';

/** The protections that kinds share. A kind lists its own, and libs/controllers/defaults writes them into each spec. Pure. */

interface Asked {
  password?: object | undefined;
  tls?: object | undefined;
  durability?: string | undefined;
  networkPolicy?: { clients?: unknown; defaultClients?: unknown; defaultScrapers?: unknown } | undefined;
  monitoring?: { scrapers?: unknown } | undefined;
  persistence?: boolean | undefined;
  backup?: ClusterBackup | undefined;
  source?: SourceSpec | undefined;
}

/** The clients of an adopted database keep their settings, and only the user knows those. */
const unlessAdopted =
  (value: object) =>
  ({ source }: Asked): object | undefined =>
    source?.adopt ? undefined : value;

const login: Protection<Asked> = {
  name: 'login',
  risk: 'no login',
  field: 'password',
  waiver: {
    field: 'allowUnauthenticated',
    value: true,
    description:
      'Disables authentication. Any client that can reach the client port can read and delete all data.',
  },
  isOn: ({ password }) => password !== undefined,
  defaultValue: unlessAdopted({}),
};

const encryption: Protection<Asked> = {
  name: 'tls',
  risk: 'no TLS',
  field: 'tls',
  waiver: {
    field: 'allowUnencrypted',
    value: true,
    description:
      'Disables TLS for members and clients. Anyone who can capture the traffic can read the data.',
  },
  isOn: ({ tls }) => tls !== undefined,
  relaxation: { option: 'allowPlaintext', strictName: 'tlsOnly' },
  defaultValue: unlessAdopted({}),
};

const syncedWrites: Protection<Asked> = {
  name: 'durability',
  risk: 'writes can be lost',
  field: 'durability',
  waiver: {
    field: 'allowWriteLoss',
    value: true,
    description:
      'A write is acknowledged before it is synced on more than one member. A power loss or a lost volume can lose it.',
  },
  isOn: ({ durability }) => durability === 'strict',
  isDeclined: ({ durability }) => durability === 'default',
  defaultValue: () => 'strict',
  needsPvcs: true,
};

const closedPorts: Protection<Asked> = {
  name: 'networkPolicy',
  risk: 'open ports',
  field: 'networkPolicy',
  waiver: {
    field: 'allowOpenPorts',
    value: true,
    description: 'Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports.',
  },
  isOn: ({ networkPolicy }) => networkPolicy !== undefined,
  defaultValue: () => ({ defaultClients: 'Anyone' }),
};

/** For a database without a login, whose manifest has a `networkPolicy` that names no clients. */
const namedClients: Protection<Asked> = {
  name: 'clients',
  risk: 'client port open to all',
  field: 'networkPolicy.defaultClients',
  waiver: {
    field: 'allowAnyClient',
    value: true,
    description: 'The NetworkPolicy admits any pod to the client port, whatever other policies say.',
  },
  isOn: ({ networkPolicy }) => (networkPolicy?.clients ?? networkPolicy?.defaultClients) !== undefined,
  defaultValue: () => 'Namespace',
  appliesTo: ({ networkPolicy }) => networkPolicy !== undefined,
};

/** For a manifest that has a `networkPolicy` of its own. */
const namedScrapers: Protection<Asked> = {
  name: 'scrapers',
  risk: 'metrics open to all',
  field: 'networkPolicy.defaultScrapers',
  waiver: {
    field: 'allowAnyScraper',
    value: true,
    description: 'The NetworkPolicy admits any pod to the metrics port.',
  },
  isOn: ({ networkPolicy, monitoring }) =>
    (monitoring?.scrapers ?? networkPolicy?.defaultScrapers ?? networkPolicy?.defaultClients) !== undefined,
  defaultValue: () => 'Installation',
  appliesTo: ({ networkPolicy, monitoring }) => networkPolicy !== undefined && monitoring !== undefined,
};

const volumes: Protection<Asked & { storage?: object | undefined }> = {
  name: 'volumes',
  risk: 'no volumes',
  field: 'storage',
  waiver: {
    field: 'persistence',
    value: false,
    description: 'With false, the members have no PVCs: the data is lost with their pods.',
  },
  isOn: ({ storage }) => storage !== undefined,
  defaultValue: () => undefined,
  isFixed: true,
};

/** For a kind that has PVCs unless the spec waives them. */
const persistence: Protection<Asked> = {
  ...volumes,
  waiver: {
    ...volumes.waiver,
    description:
      "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost with its pod. If the others do not have it, the cluster starts again empty. It is fixed when the cluster is created.",
  },
  isOn: hasPersistence,
};

const encryptedBackups: Protection<Asked> = {
  name: 'backupEncryption',
  risk: 'unencrypted backups',
  field: 'backup.encryption',
  waiver: {
    field: 'allowUnencryptedBackups',
    value: true,
    description:
      'Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can read the data.',
  },
  isOn: ({ backup }) => backup?.encryption !== undefined,
  // A generated key would be lost with the cluster.
  defaultValue: () => undefined,
  appliesTo: ({ backup }) => backup?.to !== undefined && !backup.to.claim,
};

const isService = (host: string): boolean => /^[^.:]+$|\.svc(\.|$)/.test(host);

const verifiedSource: Protection<Asked> = {
  name: 'sourceTls',
  risk: 'unverified source',
  field: 'source.tls',
  waiver: {
    field: 'allowUnencryptedSource',
    value: true,
    description: 'Connects to a source outside Kubernetes without TLS, and so without verifying it.',
  },
  isOn: ({ source }) => source?.tls === true,
  isDeclined: ({ source }) => source?.tls === false,
  defaultValue: () => undefined,
  appliesTo: ({ source }) => source?.host !== undefined && !source.adopt && !isService(source.host),
};

export const protections = {
  login,
  encryption,
  syncedWrites,
  closedPorts,
  namedClients,
  namedScrapers,
  volumes,
  persistence,
  encryptedBackups,
  verifiedSource,
};

export const hasWaiver = ({ waiver }: Protection, spec: object): boolean =>
  (spec as Record<string, unknown>)[waiver.field] === waiver.value;

export const isWaived = (protection: Protection, spec: object): boolean =>
  hasWaiver(protection, spec) || protection.isDeclined?.(spec) === true;

export const applies = (protection: Protection, spec: object): boolean =>
  (!protection.needsPvcs || hasPersistence(spec)) && (protection.appliesTo?.(spec) ?? true);

/** Adds the waivers to a kind's spec. A spec that asks for a protection and also waives it is invalid. */
export function withWaivers<Spec extends z.ZodType>(spec: Spec, all: readonly Protection[]): Spec {
  if (!(spec instanceof z.ZodObject)) return spec;
  const fields = all
    .filter(({ waiver }) => !(waiver.field in spec.shape))
    .map(({ waiver }) => [waiver.field, z.boolean().optional().describe(waiver.description)]);
  return spec.safeExtend(Object.fromEntries(fields) as z.ZodRawShape).superRefine((given, context) => {
    for (const protection of all.filter((each) => each.isOn(given) && hasWaiver(each, given))) {
      const message = `contradicts spec.${protection.field}: remove one of the two`;
      context.addIssue({ code: 'custom', path: [protection.waiver.field], message });
    }
  }) as unknown as Spec;
}
