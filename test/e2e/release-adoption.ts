import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { after } from 'node:test';
import { promisify } from 'node:util';
import type { KubeObject } from '../../libs/kube/object.ts';
import { checkoutOf } from '../compat/releases.ts';
import { variableOf } from '../kubernetes/nodes.ts';
import { startApplication } from './adoption/application.ts';
import { shapes } from './adoption/shapes/redis.ts';
import { chartPath } from './adoption/shapes/shape.ts';
import { helmOf } from './bench/helm.ts';
import type { Seen } from './cluster.ts';
import { redisPrimaryLifecycle } from './lifecycles/redis-primary.ts';
import { type RunningCluster, watchedCluster } from './lifecycles/running-cluster.ts';
import { conditionOf } from './stage.ts';

/** A Redis that Helm has installed, and that an earlier release adopts under a writer. */
export interface ReleaseAdoption {
  cluster: RunningCluster;
  /** Runs that release's own `quorate adopt`. Returns the source's workload, and the objects that the cluster took over. */
  adopt(commit: string): Promise<KubeObject[]>;
  /** The writer finds its writes through the source's Service, and Helm cannot send it back to the source. */
  verify(): Promise<void>;
}

export function releaseAdoption(seen: Seen, name: string): ReleaseAdoption {
  const { stage } = seen;
  const [shape = assert.fail('there is no chart to adopt')] = shapes;
  const cluster = watchedCluster(seen, name, redisPrimaryLifecycle);
  const helm = (command: string, ...options: string[]): Promise<string> =>
    helmOf(stage.bench)(command, shape.chart, chartPath(shape), '--namespace', stage.namespace, ...options);
  let application: ReturnType<typeof startApplication> | undefined;
  after(() => application?.stop());

  return {
    cluster,
    async adopt(commit) {
      await helm('install', '--wait', '--timeout=4m');
      application = startApplication('redis', shape.login, stage.namespace, await variableOf('CONTROL_IP'));
      await application.writes();
      const cli = join(checkoutOf(commit), 'services/cli/main.ts');
      const env = { ...process.env, KUBECONFIG: stage.kubeconfigPath, NATS_URL: stage.operator.natsUrl };
      const command = [cli, 'adopt', shape.workload, '--name', name, '--yes'];
      await promisify(execFile)(process.execPath, command, { env });
      await cluster.until('it is ready', () => conditionOf(cluster.resource(), 'Ready')?.status === 'True');
      await application.verify();
      return stage.list('deployments,services,pvc', `quorate.io/adopt-into=redis.${name}`);
    },
    async verify() {
      await assert.rejects(helm('upgrade', '--force-conflicts'), /has adopted it/);
      await (application ?? assert.fail('nothing was adopted')).verify();
    },
  };
}
