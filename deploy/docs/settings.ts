import { z } from 'zod';
import { natsSettings, redisSettings, settings } from '../../libs/service/config.ts';
import { traceSettings } from '../../libs/service/trace-settings.ts';
import { consoleSettings } from '../../services/console/settings.ts';
import { nodeAgentSettings } from '../../services/node-agent/settings.ts';
import { watcherSettings } from '../../services/watcher/settings.ts';
import { workerSettings } from '../../services/worker/settings.ts';

type Shape = Record<string, z.ZodType>;

const aboutTraces =
  "For every service. See [traces](../operations/monitoring.md#traces). The other variables of OpenTelemetry's exporter work too: `OTEL_RESOURCE_ATTRIBUTES`, `OTEL_EXPORTER_OTLP_TIMEOUT`, `OTEL_EXPORTER_OTLP_CERTIFICATE` and so on.";

const sections: [title: string, about: string, shape: Shape][] = [
  ['Every service', '', without(settings.shape, { ...natsSettings.shape, ...traceSettings.shape })],
  ['NATS', 'For every service.', natsSettings.shape],
  ['Redis', 'For the worker.', redisSettings.shape],
  ['Traces', aboutTraces, traceSettings.shape],
  ['Watcher', '', without(watcherSettings.shape, settings.shape)],
  ['Worker', '', without(workerSettings.shape, { ...settings.shape, ...redisSettings.shape })],
  ['Console', '', without(consoleSettings.shape, settings.shape)],
  ['Node agent', 'The node agent reads none of the settings in the sections above.', nodeAgentSettings.shape],
];

/** `docs/reference/settings.md`: every setting of the services, from the schemas that read them. */
export function settingsMarkdown(): string {
  const parts = sections.map(([title, about, shape]) => {
    const rows = Object.entries(shape).map(([name, field]) => {
      const { description = '', default: standard } = z.toJSONSchema(field, { io: 'input' });
      return `| \`${name}\` | ${shown(name, standard)} | ${description} |`;
    });
    const table = ['| Variable | Default | Meaning |', '|---|---|---|', ...rows].join('\n');
    return [`## ${title}`, about, table].filter((part) => part !== '').join('\n\n');
  });
  return `${introduction}\n${parts.join('\n\n')}\n`;
}

const introduction = `<!-- Generated from the settings' schemas by "npm run generate". -->

# Settings

The services read their settings from environment variables. The Helm chart sets them from its [values](chart-values.md).
An empty variable counts as unset. An invalid one stops the service at startup, with a log line that names it and omits its value.
Supply the variables that are marked "Secret" from a Kubernetes Secret. Files are read again for every new connection, so renewed certificates need no restart.

The Kubernetes API is found through \`KUBECONFIG\`, \`~/.kube/config\` or the pod's ServiceAccount.
\`LOG_LEVEL\` is \`debug\`, \`info\` (the default), \`warn\` or \`error\`.
`;

/** The default as it is written, but for the one that differs from process to process. */
function shown(name: string, standard: unknown): string {
  if (name === 'QUORATE_INSTANCE') return 'the host name, which is the pod name';
  return standard === undefined ? '' : `\`${standard}\``;
}

function without(shape: Shape, others: Shape): Shape {
  return Object.fromEntries(Object.entries(shape).filter(([name]) => !(name in others)));
}
