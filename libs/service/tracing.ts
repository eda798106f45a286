import { randomUUID } from 'node:crypto';
import { describeError } from '../errors/catalogue.ts';
import { formatTraceparent, readTraceparent, type TraceContext } from './traceparent.ts';

/**
 * Distributed tracing, propagated by W3C trace context. Spans leave the cluster, so they hold names, codes and numbers,
 * never an object's content.
 */
export interface Tracing {
  start(name: string, options?: SpanOptions): Span;
  /** Flushes for at most two seconds. */
  close(): Promise<void>;
}

export interface SpanOptions {
  /** The parent's `traceparent`. Without it, a new trace starts. */
  parent?: string | undefined;
  /** The `traceparent` of related spans. */
  links?: string[];
  attributes?: SpanAttributes;
  /** In milliseconds since 1970; now by default. */
  startMs?: number;
}

export type SpanAttributes = Record<string, string | number | boolean>;

export interface Span {
  /** For child spans. */
  readonly context: TraceContext;
  /** `endMs` defaults to now. `error` is an error code. */
  end(options?: { endMs?: number; error?: string; attributes?: SpanAttributes }): void;
}

/** 32 digits. Unlike `randomBytes`, `randomUUID` uses a cached entropy pool. */
const randomHex = (): string => randomUUID().replaceAll('-', '');

/** Exports nothing, but still propagates trace IDs for logs and records. */
export const noTracing: Tracing = {
  start(_name, { parent } = {}) {
    const traceId = readTraceparent(parent)?.traceId ?? randomHex();
    const spanId = randomHex().slice(16);
    return { context: { traceId, spanId, sampled: false }, end() {} };
  },
  async close() {},
};

/** Runs work in a span. An error's code is recorded on the span. */
export async function traced<Result>(
  tracing: Tracing,
  name: string,
  options: SpanOptions,
  work: (traceparent: string) => Promise<Result>,
): Promise<Result> {
  const span = tracing.start(name, options);
  try {
    const result = await work(formatTraceparent(span.context));
    span.end();
    return result;
  } catch (error) {
    span.end({ error: describeError(error).code });
    throw error;
  }
}
