import type { User } from '../auth/users.ts';
import type { Rules, Template } from '../rules.ts';
import type { Monitoring } from '../spec/monitoring.ts';

/** Where the metrics of a database come from, and what `spec.monitoring` adds to its template. Pure. */

/** Without `exporter` or `jmx`, the server listens on the port itself while `template.monitoring` is set. */
export interface MetricsSource {
  port: number;
  exporter?: Exporter;
  jmx?: JmxAgent;
}

/** A sidecar that queries the member over loopback. */
export interface Exporter {
  image: string;
  /** Its path in the image. */
  program: string;
  /** The image has `sh`, which then restarts the program, so that its exit leaves the pod ready. */
  hasShell: boolean;
  /**
   * It connects to any address that a request names. So it listens on this port of loopback, by `--web.listen-address`, and
   * BusyBox serves the metrics port. It needs `hasShell`.
   */
  innerPort?: number;
  /** If it logs in: the variables that it reads, and the `User.rules` of its user. */
  login?: { userVariable?: string; passwordVariable: string; rights: string[] };
  /** It may skip the verification of the member's certificate: the connection never leaves the pod. */
  args(template: Template): string[];
  variables?(template: Template): Record<string, string>;
}

/** Prometheus' JMX exporter, as an agent in the member's JVM. The member's command must be `sh -c SCRIPT`. */
export interface JmxAgent {
  /** It has `sh`, and the agent in /opt/prometheus-jmx-exporter. */
  image: string;
  /** The variable from which the start script takes more options of the JVM. */
  optionsVariable: string;
  /** The MBeans to read. Reading all of them makes a scrape slow. */
  beans: string[];
  /** As in the exporter's configuration. */
  rules: object[];
}

/** The name of the port, and of the container and the volume that monitoring adds. */
export const metricsName = 'metrics';

export const metricsUser = 'metrics_exporter';

export const metricsSecretName = (cluster: string): string => `${cluster}-metrics`;

/** `undefined` without monitoring. */
export const metricsPortOf = ({ metrics }: Rules, { monitoring, ports }: Template): number | undefined =>
  monitoring && (metrics?.port ?? ports[metricsName]);

/** `undefined` if the exporter needs no login. */
export const metricsUserOf = ({ users }: Template): User | undefined => users?.find(({ isOwn }) => isOwn);

/** The exporter's user is managed like those of `spec.users`, so it follows restores, and leaves with the field. */
export function withMonitoring(
  { metrics }: Rules,
  template: Template,
  /** `hasPassword`: a password may stay in force after it has left the spec. */
  cluster: { name: string; hasPassword: boolean },
  monitoring: Monitoring | undefined,
): Template {
  if (!monitoring) return template;
  if (!metrics) return { ...template, monitoring };
  const rights = template.password || cluster.hasPassword ? metrics.exporter?.login?.rights : undefined;
  const user: User | undefined = rights && {
    name: metricsUser,
    secret: metricsSecretName(cluster.name),
    rules: rights,
    isOwn: true,
  };
  // Defaults stay out of the digest, so that a release with a newer exporter restarts no member.
  const { scrapers: _, ...ofPod } = monitoring;
  return {
    ...template,
    monitoring,
    ...(user && { users: [...(template.users ?? []), user] }),
    settings: { ...template.settings, 'spec.monitoring': { ...ofPod, hasLogin: user !== undefined } },
  };
}

/** Why the rest of the spec does not go with `spec.monitoring`. */
export function monitoringProblem(
  rules: Rules,
  template: Template,
): [evidence: string, action: string] | undefined {
  if (!template.monitoring) return undefined;
  if (metricsPortOf(rules, template) === undefined)
    return [
      `spec.monitoring: the members have no port named ${metricsName}`,
      `set spec.ports.${metricsName}, or remove spec.monitoring`,
    ];
  const { sidecars = [], initContainers = [], volumes = [] } = template.pod;
  const isAdded = rules.metrics?.exporter ?? rules.metrics?.jmx;
  if (isAdded && [...sidecars, ...initContainers, ...volumes].some(({ name }) => name === metricsName))
    return [`spec.pod: with spec.monitoring, the name ${metricsName} is reserved`, 'choose another name'];
  if (template.users?.some(({ name, isOwn }) => name === metricsUser && !isOwn))
    return [`spec.users: with spec.monitoring, the name ${metricsUser} is reserved`, 'choose another name'];
  return undefined;
}
