import { z } from 'zod';

const url = z
  .string()
  .refine(
    (text) => ['http:', 'https:'].includes(URL.parse(text)?.protocol ?? ''),
    'use a URL that begins with http:// or https://',
  );

/** The standard OpenTelemetry variables that Quorate reads. */
export const traceSettings = z.object({
  OTEL_EXPORTER_OTLP_ENDPOINT: url
    .optional()
    .describe(
      'URL of an OpenTelemetry collector that accepts OTLP/HTTP with JSON, e.g. `http://collector:4318`. Tracing ' +
        'is off unless this or one of the next two settings is set.',
    ),
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: url
    .optional()
    .describe(
      'Full URL for traces only, e.g. `https://collector.example/v1/traces`. Overrides the general endpoint.',
    ),
  OTEL_TRACES_EXPORTER: z
    .enum(['otlp', 'none'])
    .optional()
    .describe(
      '`none` disables tracing, regardless of other settings. `otlp` enables it, by default to `http://localhost:4318`.',
    ),
  OTEL_EXPORTER_OTLP_HEADERS: z
    .string()
    .optional()
    .describe('HTTP headers for the collector, as a comma-separated list of `name=value`. Secret.'),
  OTEL_TRACES_SAMPLER_ARG: z.coerce
    .number()
    .min(0)
    .max(1)
    .default(1)
    .describe('Fraction of traces to sample, from 0 to 1. All services sample the same traces.'),
});

export type TraceSettings = z.infer<typeof traceSettings>;

/** `undefined` if tracing is off. */
export function traceEndpoint(settings: TraceSettings): string | undefined {
  const {
    OTEL_TRACES_EXPORTER: exporter,
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: own,
    OTEL_EXPORTER_OTLP_ENDPOINT: shared,
  } = settings;
  if (exporter === 'none') return undefined;
  return own ?? shared ?? (exporter === 'otlp' ? 'http://localhost:4318' : undefined);
}
