import { pino } from 'pino';

/** A structured log: constant messages, everything that varies in fields. */
export interface Log {
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
  /** A log that adds these fields to every line. */
  child(fields: object): Log;
}

/** The log of one service process: JSON lines on stderr, level from `LOG_LEVEL` (default `info`). */
export function createLog(service: string): Log {
  return pino(
    {
      level: process.env['LOG_LEVEL'] ?? 'info',
      base: { service },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      serializers: { error: pino.stdSerializers.err },
    },
    pino.destination({ fd: 2, sync: true }),
  );
}

/** The deduplication window. */
const suppressForMs = 10_000;

/** Logs each message once per window, and repeats at level `debug`. */
export function logFirst(log: Log, nowMs: () => number = () => performance.now()): Log {
  const suppressedUntilMs = new Map<string, number>();
  const first = (level: 'info' | 'warn') => (fields: object, message: string) => {
    const isReported = nowMs() < (suppressedUntilMs.get(message) ?? 0);
    if (!isReported) suppressedUntilMs.set(message, nowMs() + suppressForMs);
    log[isReported ? 'debug' : level](fields, message);
  };
  return {
    debug: (fields, message) => log.debug(fields, message),
    info: first('info'),
    warn: first('warn'),
    error: (fields, message) => log.error(fields, message),
    child: (fields) => logFirst(log.child(fields), nowMs),
  };
}
