import type { Log } from './log.ts';
import { createOutage } from './outage.ts';
import { type TraceSettings, traceEndpoint } from './trace-settings.ts';
import { noTracing, type Tracing } from './tracing.ts';
import { version } from './version.ts';

/** OpenTelemetry is loaded only if tracing is enabled. */
export async function openTracing(
  service: string,
  settings: TraceSettings & { QUORATE_INSTANCE: string },
  log: Log,
): Promise<Tracing> {
  const endpoint = traceEndpoint(settings);
  if (endpoint === undefined) return noTracing;
  const { exportTraces } = await import('./trace-export.ts');
  return exportTraces({
    process: {
      'service.namespace': 'quorate',
      'service.name': `quorate-${service}`,
      'service.version': version,
      'service.instance.id': settings.QUORATE_INSTANCE,
    },
    share: settings.OTEL_TRACES_SAMPLER_ARG,
    outage: createOutage(log, 'OpenTelemetry collector', endpoint),
  });
}
