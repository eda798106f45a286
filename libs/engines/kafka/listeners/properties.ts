import type { Template } from '../../../sdk/internal/plan.ts';
import { scramSettings } from '../users-listener.ts';
import { kafkaNameOf } from './names.ts';
import type { ClientListener } from './spec.ts';

/** Renders the listeners of `spec.listeners` that one broker serves, for server.properties. */

/** A listener in a pod's settings. A change of any field restarts the pod. */
export interface Served extends Pick<ClientListener, 'name' | 'tls' | 'authentication'> {
  podPort: number;
  /** Absent if the broker advertises its own DNS name. */
  address?: string;
}

const settingPrefix = 'spec.listeners.';

export const settingOf = ({ name }: Pick<ClientListener, 'name'>): string => `${settingPrefix}${name}`;

/** By name, so that the order in the spec makes no difference to a pod. */
export const servedIn = ({ settings = {} }: Template): Served[] =>
  Object.keys(settings)
    .filter((path) => path.startsWith(settingPrefix))
    .sort()
    .map((path) => settings[path] as Served);

export function protocolOf({ tls, authentication }: Pick<Served, 'tls' | 'authentication'>): string {
  return `${authentication === 'scram-sha-512' ? 'SASL_' : ''}${tls ? 'SSL' : 'PLAINTEXT'}`;
}

export function securitySettings({ name, tls, authentication }: Served): string[] {
  const inConfig = kafkaNameOf(name).toLowerCase();
  if (authentication === 'scram-sha-512') return scramSettings(inConfig);
  const clientAuth = authentication === 'tls' ? 'required' : 'none';
  return tls ? [`listener.name.${inConfig}.ssl.client.auth=${clientAuth}`] : [];
}
