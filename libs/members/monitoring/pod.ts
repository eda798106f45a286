import { restrictedContainer } from '../objects/security.ts';
import type { Rules, Template } from '../rules.ts';
import { script, withVariables } from '../scripts/load.ts';
import { type Exporter, type JmxAgent, metricsName, metricsUserOf } from './source.ts';

/** What `spec.monitoring` adds to a member's pod. Pure. */

export interface MetricsParts {
  /** Of the member's container. */
  ports: object[];
  mounts: object[];
  /** Runs before the member's start script, in the same shell. */
  prelude?: string;
  initContainers: object[];
  sidecars: object[];
  volumes: object[];
}

const nothing: MetricsParts = { ports: [], mounts: [], initContainers: [], sidecars: [], volumes: [] };

/** Another uid than the server's. A pod may share its process namespace, where that uid could read the server's passwords. */
export const exporterUid = 65_534;

const defaultResources = { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '256Mi' } };

const keepRunning = script('libs/members/scripts/keep-running.sh');
const guardExporter = script('libs/members/scripts/guard-exporter.sh');
const serve = script('libs/members/scripts/serve-metrics.sh');
const copyAgent = script('libs/members/scripts/copy-jmx-agent.sh');
const loadAgent = script('libs/members/scripts/load-jmx-agent.sh');

export function metricsParts({ metrics }: Rules, template: Template): MetricsParts {
  if (!template.monitoring || !metrics) return nothing;
  const { port, exporter, jmx } = metrics;
  const ports = [{ name: metricsName, containerPort: port }];
  if (exporter) return { ...nothing, sidecars: [{ ...sidecar(exporter, port, template), ports }] };
  return { ...nothing, ports, ...(jmx && agentParts(jmx, port, template)) };
}

export const withPrelude = (command: string[], prelude: string | undefined): string[] =>
  prelude === undefined ? command : command.with(2, `${prelude}\n${command[2]}`);

function sidecarScript({ innerPort }: Exporter, port: number, args: string[]): string {
  // Such flags set another address or path, TLS or a login, which only the exporter can serve.
  if (innerPort === undefined || args.some((flag) => flag.startsWith('--web.'))) return keepRunning;
  const variables = { port: String(port), inner_port: String(innerPort), serve };
  return withVariables(variables, `${guardExporter}\n${keepRunning}`);
}

/** It has no probes, because an unready container takes the member out of its Services. */
function sidecar(exporter: Exporter, port: number, template: Template): object {
  const { image = exporter.image, args = [], resources = defaultResources } = template.monitoring ?? {};
  const { program, hasShell, login } = exporter;
  const user = metricsUserOf(template);
  const variables = {
    ...exporter.variables?.(template),
    ...(user && login?.userVariable && { [login.userVariable]: user.name }),
  };
  const password = user && { secretKeyRef: { name: user.secret, key: 'password' } };
  const { runAsUser } = template.pod.securityContext ?? {};
  return {
    name: metricsName,
    image,
    command: [...(hasShell ? ['sh', '-c', sidecarScript(exporter, port, args), metricsName] : []), program],
    // Flags come before positional arguments.
    args: [...args, ...exporter.args(template)],
    env: [
      ...Object.entries(variables).map(([name, value]) => ({ name, value })),
      ...(password && login ? [{ name: login.passwordVariable, valueFrom: password }] : []),
    ],
    resources,
    securityContext: {
      ...restrictedContainer,
      runAsNonRoot: true,
      readOnlyRootFilesystem: true,
      // A uid in the spec may be the only one that the namespace admits.
      ...(!runAsUser && { runAsUser: exporterUid }),
    },
    terminationMessagePolicy: 'FallbackToLogsOnError',
  };
}

function agentParts(jmx: JmxAgent, port: number, { monitoring }: Template): Partial<MetricsParts> {
  const { image = jmx.image, resources = defaultResources } = monitoring ?? {};
  const mount = { name: metricsName, mountPath: '/metrics' };
  const config = { lowercaseOutputName: true, includeObjectNames: jmx.beans, rules: jmx.rules };
  const command = ['sh', '-c', copyAgent, metricsName, JSON.stringify(config)];
  return {
    prelude: `metrics_port=${port} metrics_variable=${jmx.optionsVariable}\n${loadAgent}`,
    mounts: [{ ...mount, readOnly: true }],
    initContainers: [{ name: metricsName, image, command, resources, volumeMounts: [mount] }],
    volumes: [{ name: metricsName, emptyDir: {} }],
  };
}
