import { after } from 'node:test';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { Seen } from '../cluster.ts';
import type { Lifecycle } from '../lifecycles/lifecycle.ts';
import { type RunningCluster, watchedCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf } from '../stage.ts';

export type Scenario = (seen: Seen, phase: (what: string, run: () => Promise<void>) => void) => void;

export interface ScenarioCluster extends RunningCluster {
  /** With the lifecycle's spec, and these fields in place of its own. */
  create(spec: object): Promise<void>;
  untilBlocked(reason: string): Promise<string>;
  logOf(pod: string): Promise<string>;
}

export function clusterOf(seen: Seen, name: string, lifecycle: Lifecycle): ScenarioCluster {
  const cluster = watchedCluster(seen, name, lifecycle);
  after(cluster.remove);
  const blocked = () => conditionOf(cluster.resource(), 'Blocked');
  return {
    ...cluster,
    async create(spec) {
      for (const needed of lifecycle.needs ?? []) await seen.stage.apply(needed);
      await cluster.apply({ ...lifecycle.spec, ...spec });
    },
    async untilBlocked(reason) {
      await cluster.until(reason, () => blocked()?.status === 'True' && blocked()?.reason === reason);
      return JSON.stringify(cluster.resource()?.['status']);
    },
    logOf: (pod) => seen.stage.kubectl('logs', pod),
  };
}

export const ipOf = (pod: KubeObject | undefined): string => Object(pod?.['status']).podIP;

/** Throws if a line that begins as JSON is none. Start scripts and the JVM write text. */
export const entriesIn = (log: string): Record<string, string>[] =>
  log
    .split('\n')
    .slice(0, -1)
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line));
