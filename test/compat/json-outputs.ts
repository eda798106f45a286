import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { clusterOf } from '../../libs/engines/etcd/testing/cluster.ts';
import { viewCluster } from '../../libs/inspect/fleet/cluster.ts';
import { forecastEdit } from '../../libs/inspect/forecast/forecast.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { createMemoryKube } from '../../libs/kube/memory-kube.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import { decodeRecording } from '../../libs/reconciler/recording.ts';
import { fixturesOf, objectsOf } from './fixtures.ts';

/** A sample of what each command prints with `--json`, by the command. */
export async function jsonOutputs(): Promise<Record<string, unknown>> {
  const recording = join(import.meta.dirname, 'fixtures/f25e926/whole-life.quorate');
  const printed = async (...args: string[]): Promise<string> => {
    const running = promisify(execFile)(
      process.execPath,
      ['services/cli/main.ts', ...args, '--json', '--from', recording],
      { maxBuffer: 2 ** 26 },
    );
    // `replay` exits with 1 where it finds differences.
    return (await running.catch((error) => (error.code === 1 ? error : Promise.reject(error)))).stdout;
  };
  const [events, why, replay, incidents] = await Promise.all([
    printed('events'),
    printed('why', 'pod/recorded-3'),
    printed('replay'),
    printed('incidents'),
  ]);
  const [decision] = decodeRecording(await readFile(recording)).decisions;
  const status = fixturesOf('objects.json.gz').flatMap((fixture) => {
    const [resource, ...owned] = objectsOf(fixture);
    const blocked = { rule: '', evidence: '', action: '', since: '' };
    if (!resource || !decision) return [];
    Object.assign(resource['status'] as object, { blocked });
    const engine = owned[0]?.metadata.labels?.['quorate.io/engine'] ?? '';
    return viewCluster(
      engine,
      resource,
      owned.filter(({ kind }) => kind === 'Pod'),
      { decision, roles: {} },
    );
  });
  return {
    events: events
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
    why: JSON.parse(why),
    replay: JSON.parse(replay),
    incidents: JSON.parse(incidents),
    status,
    plan: [await plan({ size: 5 }), await plan({ version: '3.0.0' })],
  };
}

async function plan(edit: object): Promise<unknown> {
  const { key, node, engine, observe } = await clusterOf();
  const { resource } = await observe();
  if (!resource) throw new Error('the simulated cluster has no resource');
  const dryKube = createMemoryKube();
  dryKube.put(resourceTypeOf(engine.resource), structuredClone(resource));
  const object = { ...resource, spec: { ...(resource['spec'] as object), ...edit } };
  const looking = {
    kube: node.kube,
    dryKube,
    now: node.nowMs,
    signal: new AbortController().signal,
    maxCpuSeconds: Infinity,
  };
  return forecastEdit(looking, { engine: engine as Engine, key, object });
}
