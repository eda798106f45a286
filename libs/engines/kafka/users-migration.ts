import {
  type World as AnyWorld,
  digest,
  isKnown,
  type Template,
  withoutPassword,
} from '../../sdk/internal/plan.ts';
import type { KafkaFacts, KafkaMemberStatus } from './facts.ts';
import { tlsPorts } from './pod/start.ts';
import type { KafkaSpec } from './resource.ts';
import { type AuthMode, usersPort } from './users-listener.ts';

/**
 * Enables and disables authentication online. A member is in one of three modes: `undefined` has no SASL listener, `everybody` has
 * it and still accepts anonymous clients, and `users` accepts only authenticated ones.
 *
 * 1. A rolling update brings all members to `everybody`.
 * 2. The new connection details are published.
 * 3. After a grace period, a second rolling update brings them to the final mode, which rejects the old way of connecting.
 *
 * Invariant: no member gets the final mode while another is still in the opposite one.
 */

type World = AnyWorld<KafkaSpec, KafkaMemberStatus> & { facts: KafkaFacts };

export const authSetting = 'spec.users';

/** `undefined` if authentication is off. */
export const authModeOf = ({ settings }: Pick<Template, 'settings'>): AuthMode | undefined =>
  settings?.[authSetting] as AuthMode | undefined;

/** Each member's current mode. A pod records a digest of each setting that it was made with. Pods without that record are left out. */
const currentAuthModes = ({ pods }: World): (AuthMode | undefined)[] =>
  pods.flatMap(({ madeWith }) =>
    madeWith
      ? [(['users', 'everybody'] as const).find((each) => madeWith.parts[authSetting] === digest(each))]
      : [],
  );

/** The mode for pods that are created now. `present`: the modes of the existing pods. */
function nextAuthMode(world: World, present: (AuthMode | undefined)[]): AuthMode | undefined {
  const { template, spec, notes, services } = world;
  if (!template.tls?.members) return undefined;
  const wanted = spec.users ? 'users' : undefined;
  const opposite = spec.users ? undefined : 'users';
  // Plaintext clients have no password, so the TLS migration must end first.
  if (wanted && !template.tls.members.isOnly) return 'everybody';
  // A new cluster has no clients to wait for. If a member has the final mode, step 3 has begun.
  if (!notes?.formed || present.includes(wanted)) return present.includes(opposite) ? 'everybody' : wanted;
  // With no pods, the Service shows whether clients could still use the old port. Its name counts, because the port for client
  // certificates has the same number, and so may a listener's.
  const oldPort = new RegExp(`\\b(tls|before):${portBefore(spec)}>`);
  const isOldPortExposed = services.some(({ shape }) => oldPort.test(shape));
  if (present.length === 0) return isOldPortExposed ? 'everybody' : wanted;
  // `isKnown`: applications have had time to read the new connection details. If both authentication and TLS are being disabled,
  // the restart for TLS covers this change.
  const mayFinish = !present.includes(opposite) && isKnown(world) && (wanted || spec.tls);
  return mayFinish ? wanted : 'everybody';
}

/** The port that clients used before the migration. */
const portBefore = ({ users }: KafkaSpec): number => (users ? tlsPorts.client : usersPort);

/**
 * Sets the template's authentication mode. The password is left out of the members' config, because they authenticate with their
 * certificate.
 */
export function withUsers<Where extends World>(world: Where): Where {
  const { template, spec, facts } = world;
  const { config, settings } = template;
  const present = currentAuthModes(world);
  const mode = nextAuthMode(world, present);
  const { access, password } = facts;
  const hasPassword = access?.ok && password?.ok && access.value.app === password.value?.version;
  // Whether all members serve the new way of connecting, so that step 2 may publish it.
  const areReady = spec.users
    ? hasPassword === true && !present.includes(undefined)
    : !present.includes('users');
  return {
    ...world,
    template: {
      ...template,
      ...(config && { config: { ...config, text: withoutPassword(config.text) } }),
      ...(mode && { settings: { ...settings, [authSetting]: mode } }),
      ...(template.users?.some(({ clientCertificate }) => clientCertificate) && {
        mutualTlsPort: tlsPorts.client,
      }),
      ...(mode === 'everybody' && { portBefore: { port: portBefore(spec), areReady } }),
    },
  };
}
