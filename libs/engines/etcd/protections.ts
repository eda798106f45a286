import { type Protection, protections } from '../../sdk/internal/plan.ts';
import type { EtcdSpec } from './resource.ts';

/**
 * The manifests of the CoreOS operator must work with a plain etcdctl. So without a password, the client port serves plaintext, and
 * only the cluster's own namespace reaches it. Pure.
 */

const hasLogin = ({ password, TLS }: EtcdSpec): boolean =>
  password !== undefined || TLS?.static?.operatorSecret !== undefined;

const defaultClients = (spec: EtcdSpec): string => (hasLogin(spec) ? 'Anyone' : 'Namespace');

export const etcdProtections: Protection<EtcdSpec>[] = [
  { ...protections.login, isOn: hasLogin, isOffByDefault: true },
  {
    ...protections.encryption,
    isOn: ({ tls, TLS }) => tls !== undefined || TLS?.static !== undefined,
    defaultValue: (spec) => (hasLogin(spec) ? {} : { allowPlaintext: true }),
  },
  {
    ...protections.closedPorts,
    defaultValue: (spec) => ({ defaultClients: defaultClients(spec) }),
  },
  { ...protections.namedClients, defaultValue: defaultClients },
  {
    ...protections.volumes,
    isFixed: false,
    field: 'pod.persistentVolumeClaimSpec',
    isOn: ({ pod }) => pod?.persistentVolumeClaimSpec !== undefined,
    defaultValue: () => ({ resources: { requests: { storage: '10Gi' } } }),
  },
];
