export const services = ['watcher', 'worker', 'observer'] as const;
export type Service = (typeof services)[number];

/** A line of a service's log. */
export interface ServiceLine {
  level: string;
  msg: string;
  [field: string]: unknown;
}

/** Quorate itself, wherever it runs: on this machine or in the cluster. All test files use it, so none may break it. */
export interface Operator {
  readonly natsUrl: string;
  /** All that its Redis holds, as text. */
  dumpRedis(): Promise<string>;
  /** Where the service's processes tell their metrics. */
  metricsUrls(service: Service): Promise<string[]>;
  /** What the service's processes have logged, by the name of each that runs. */
  logs(service: Service): Promise<Map<string, ServiceLine[]>>;
}

/** The lines of a JSON log; a last one that is not whole yet is left out. */
export function parseLog(text: string): ServiceLine[] {
  const end = text.lastIndexOf('\n');
  const lines = text.slice(0, end + 1).split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line) as ServiceLine);
}
