import { type Context, type Link, ROOT_CONTEXT, SpanStatusCode, TraceFlags, trace } from '@opentelemetry/api';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import {
  defaultResource,
  detectResources,
  envDetector,
  resourceFromAttributes,
} from '@opentelemetry/resources';
import {
  BatchSpanProcessor,
  ParentBasedSampler,
  type SpanExporter,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace';
import { messageOf } from '../errors/catalogue.ts';
import { wait } from './backoff.ts';
import type { Outage } from './outage.ts';
import { readTraceparent } from './traceparent.ts';
import type { Tracing } from './tracing.ts';

/**
 * The only file that imports OpenTelemetry. While the collector is down, a few thousand spans are buffered and the rest
 * are dropped.
 */

/** The timeout of the final flush. */
const closeTimeoutMs = 2000;

export interface ExportOptions {
  /** The resource attributes. */
  process: Record<string, string>;
  /** The sampling ratio, from 0 to 1. */
  share: number;
  outage: Outage;
}

/** The exporter is configured by OpenTelemetry's standard variables. */
export function exportTraces({ process, share, outage }: ExportOptions): Tracing {
  const provider = new TracerProvider({
    // Attributes from the environment take precedence.
    resource: defaultResource()
      .merge(resourceFromAttributes(process))
      .merge(detectResources({ detectors: [envDetector] })),
    sampler: new ParentBasedSampler({ root: new TraceIdRatioBasedSampler(share) }),
    spanProcessors: [new BatchSpanProcessor({ exporter: noticing(new OTLPTraceExporter(), outage) })],
  });
  const tracer = provider.getTracer('quorate');
  return {
    start(name, { parent, links = [], attributes = {}, startMs } = {}) {
      const options = {
        attributes,
        links: links.flatMap(linkTo),
        ...(startMs !== undefined && { startTime: startMs }),
      };
      const span = tracer.startSpan(name, options, contextOf(parent));
      const { traceId, spanId, traceFlags } = span.spanContext();
      return {
        context: { traceId, spanId, sampled: (traceFlags & TraceFlags.SAMPLED) !== 0 },
        end({ endMs, error, attributes: more = {} } = {}) {
          span.setAttributes(more);
          if (error !== undefined) {
            span.setAttribute('error.type', error);
            span.setStatus({ code: SpanStatusCode.ERROR, message: error });
          }
          span.end(endMs);
        },
      };
    },
    async close() {
      const sent = provider.shutdown().catch((error) => outage.begin(messageOf(error)));
      await Promise.race([sent, wait(closeTimeoutMs)]);
    },
  };
}

function contextOf(traceparent: string | undefined): Context {
  const [parent] = linkTo(traceparent);
  return parent === undefined ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, parent.context);
}

/** Empty for a missing or malformed `traceparent`. */
function linkTo(traceparent: string | undefined): Link[] {
  const read = readTraceparent(traceparent);
  if (read === undefined) return [];
  const { traceId, spanId, sampled } = read;
  const traceFlags = sampled ? TraceFlags.SAMPLED : TraceFlags.NONE;
  return [{ context: { traceId, spanId, traceFlags, isRemote: true } }];
}

/** Logs export failures as one outage. */
function noticing(exporter: SpanExporter, outage: Outage): SpanExporter {
  return {
    export(spans, done) {
      exporter.export(spans, (result) => {
        // 0 is success.
        if (result.code === 0) outage.end();
        else outage.begin(messageOf(result.error ?? 'it rejected the spans'));
        done(result);
      });
    },
    shutdown: () => exporter.shutdown(),
    ...(exporter.forceFlush && { forceFlush: () => exporter.forceFlush?.() ?? Promise.resolve() }),
  };
}
