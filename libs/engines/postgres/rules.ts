import { passwordSecretName } from '../../members/auth/password.ts';
import { claimFor, ownPaths, type Rules, type Template } from '../../members/index.ts';
import { roleServiceName } from '../../members/names.ts';
import type { MemberProcess, NewMember } from '../../members/rules.ts';
import { versions } from '../versions.ts';
import { ownRole } from './account.ts';
import { configText } from './config.ts';
import type { PostgresSaid } from './facts.ts';
import { clientPort, dataFolder, passwordFile, tlsFolder } from './pod/files.ts';
import { livenessProbe, preStop, readinessProbe } from './pod/probes.ts';
import { asPostgres, begin, unpack } from './pod/start.ts';
import { tie } from './replication.ts';
import { mostMembers, type PostgresSpec, postgresResource } from './resource.ts';
import { postgresState } from './state.ts';

/** What clients look for: the label of the members, and the ends of their services' names. */
export const roles = { primary: 'primary', replica: 'replica' };

/**
 * How a member begins where its volume is empty: the very first one with an empty database, all others as the primary; the first one
 * of another major version with all that the primary has.
 */
export type Start = 'first' | 'later' | 'successor';

/** It answers, and is not only to be one when it has all data of another major version. */
const isMember = (said: PostgresSaid): said is Extract<PostgresSaid, { ok: true }> =>
  said.ok && said.value.uncopied === undefined;

/** What has to be known of PostgreSQL to make its members. */
export const postgresRules: Rules<PostgresSpec, PostgresSaid, Start> = {
  name: 'postgres',
  resource: postgresResource,
  state: postgresState,
  versions: () => versions.postgres,
  firstNumber: 1,
  mostMembers,
  template,
  serves: (said) => isMember(said) && (said.value.isPrimary || said.value.isLinked),
  tie,
  role: (said) => (isMember(said) ? (said.value.isPrimary ? roles.primary : roles.replica) : undefined),
  lacksRoom: (said) => said.ok && said.value.lacksRoom === true,
  restoreLogin: `let the role postgres log in on the primary, and its readiness probe restores the role ${ownRole}. As any superuser: ALTER ROLE postgres LOGIN`,
  // Each server says itself what it takes with its next start only.
  takes: () => true,
  process,
};

function template(spec: PostgresSpec): Template {
  const { version, image, members, storage, config, password, backup, pod = {}, paused } = spec;
  const { users, databases } = spec;
  return {
    members,
    version,
    paused,
    pod,
    backup,
    users,
    databases,
    password: { ...password, members: true },
    replaceAfter: spec.replaceAfter,
    imageOf: (tag) => `${image}:${tag}`,
    ports: { client: clientPort },
    scheme: 'postgresql',
    user: 'app',
    database: 'app',
    tlsOption: 'sslmode=verify-ca',
    ...claimFor(storage),
    config: {
      path: 'spec.config',
      text: configText(config),
    },
    roles: Object.values(roles),
    paths: ownPaths,
  };
}

function process({ cluster, start, template: { tls } }: NewMember<PostgresSpec, Start>): MemberProcess {
  const secret = (name: string, key: string) => ({
    name,
    valueFrom: { secretKeyRef: { name: passwordSecretName(cluster.name), key } },
  });
  const primary = `${roleServiceName(cluster.name, roles.primary)}.${cluster.namespace}.svc`;
  return {
    command: ['sh', '-c', asPostgres, begin, start],
    variables: [
      // By these psql finds the server of its own pod.
      { name: 'PGHOST', value: dataFolder },
      { name: 'PGUSER', value: 'postgres' },
      { name: 'PGPASSFILE', value: passwordFile },
      { name: 'PRIMARY', value: primary },
      secret('PASSWORD', 'password'),
      secret('MEMBERS_PASSWORD', 'members'),
    ],
    dataFolder,
    ...(tls?.members && { secrets: { [tlsFolder]: tls.members.files.secret } }),
    restore: ['sh', '-c', unpack],
    readinessProbe,
    // However long it takes to copy the data, or to replay it.
    startupProbe: {
      tcpSocket: { port: clientPort },
      periodSeconds: 1,
      timeoutSeconds: 3,
      failureThreshold: 1_000_000,
    },
    livenessProbe,
    beforeEnd: preStop,
    // It writes all that it has in memory before it ends.
    endsWithinSeconds: 120,
  };
}
