import {
  type CompanionProcess,
  type NewMember,
  passwordSecretName,
  roleServiceName,
} from '../../../sdk/internal/plan.ts';
import { primaryRole, replicaRole } from '../primary/steps/plan.ts';
import type { RedisSpec } from '../resource.ts';
import type { SentinelSettings } from './settings.ts';
import { hasReplicaService, type SentinelSpec } from './spec.ts';

/** What `spec.sentinel` adds to a member's pod. Pure. */

const [loginFolder, tlsFolder] = ['/etc/sentinel/login', '/etc/sentinel/tls'];

/** A change of these restarts the members. */
export const sentinelPodSettings = (spec: RedisSpec): Record<string, unknown> => ({
  'spec.sentinel': { ...spec.sentinel, namesReplicas: hasReplicaService(spec) },
});

/** While the cluster's password changes, members accept the next and the previous one too. */
function loginSecretOf(
  cluster: string,
  { secret, secretKey = 'password' }: NonNullable<SentinelSpec['password']>,
): CompanionProcess['secrets'][string] {
  return secret === undefined
    ? {
        name: passwordSecretName(cluster),
        files: { password: 'password', next: 'next', previous: 'previous' },
      }
    : { name: secret, files: { password: secretKey } };
}

export function sentinelProcess(
  { cluster, spec, template }: NewMember<RedisSpec, undefined>,
  { masterName, password, resources }: SentinelSpec,
): CompanionProcess {
  const hostOf = (role: string): string => `${roleServiceName(cluster.name, role)}.${cluster.namespace}.svc`;
  const login = password && loginSecretOf(cluster.name, password);
  const tls = template.tls?.members;
  const settings: SentinelSettings = {
    masterName,
    primaryHost: hostOf(primaryRole),
    replicaHost: hasReplicaService(spec) ? hostOf(replicaRole) : undefined,
    login: login && {
      folder: loginFolder,
      source: `the key ${login.files['password']} of Secret ${login.name}`,
    },
    tls: tls && { folder: tlsFolder, isOnly: tls.isOnly },
  };
  const certificate = tls && {
    name: tls.files.secret,
    files: { 'tls.crt': tls.files.certificate, 'tls.key': tls.files.key },
  };
  return {
    settings,
    resources,
    secrets: { ...(login && { [loginFolder]: login }), ...(certificate && { [tlsFolder]: certificate }) },
  };
}
