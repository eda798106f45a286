export const services = ['watcher', 'worker', 'observer'] as const;
export type Service = (typeof services)[number];

/** A line of a service's log. */
export interface ServiceLine {
  level: string;
  msg: string;
  [field: string]: unknown;
}

/** The Quorate under test, local or in the cluster. All test files share it, so none may break it. */
export interface Operator {
  readonly natsUrl: string;
  /** All that its Redis holds, as text. */
  dumpRedis(): Promise<string>;
  metricsUrls(service: Service): Promise<string[]>;
  /** The logs of the service's running processes, by process name. */
  logs(service: Service): Promise<Map<string, ServiceLine[]>>;
}

/** Parses a JSON log, skipping an incomplete last line. */
export function parseLog(text: string): ServiceLine[] {
  const end = text.lastIndexOf('\n');
  const lines = text.slice(0, end + 1).split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line) as ServiceLine);
}
