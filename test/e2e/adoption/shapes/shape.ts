import { join } from 'node:path';
import type { App } from '../../../apps/app.ts';
import type { Login } from '../clients/client.ts';

/** A database as Helm installs it. Each engine's file exports its `shapes`. The explorer takes the first. */
export interface Shape {
  /** A folder of charts/. It is the release's name too. */
  chart: string;
  workload: string;
  login: Login;
  /** For `quorate adopt`. */
  options?: string[];
  /** What `--dry-run` must print. */
  prints: RegExp[];
  /** A third-party program runs beside the writer. It finds that login and these entries in this Secret. */
  program?: { app: App; secret: string; entries: Record<string, string> };
  /** It ends with `--undo`, in place of `helm uninstall`. */
  isUndone?: true;
  /** The new cluster also loses its primary. */
  failsOver?: true;
}

export const adoptedEngines = ['postgres', 'mysql', 'mongodb', 'redis'];

export const shapesOf = async (engine: string): Promise<Shape[]> => (await import(`./${engine}.ts`)).shapes;

export const chartPath = ({ chart }: Shape): string => join(import.meta.dirname, '../charts', chart);
