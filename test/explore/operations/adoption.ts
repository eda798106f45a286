import { messageOf } from '../../../libs/errors/catalogue.ts';
import { startApplication } from '../../e2e/adoption/application.ts';
import { chartPath, shapesOf } from '../../e2e/adoption/shapes/shape.ts';
import { helmOf } from '../../e2e/bench/helm.ts';
import { startPlace } from '../../e2e/bench/start.ts';
import { variableOf } from '../../kubernetes/nodes.ts';
import type { Run } from '../run/run.ts';
import type { Operation } from './operation.ts';

/** Beside the history's cluster, `quorate adopt` takes over a chart's database. Faults of nodes and of Quorate hit it too. */

const checks = new WeakMap<Run, () => Promise<void>>();

const limitMs = 600_000;

async function begin(run: Run): Promise<() => Promise<void>> {
  const { engine, place: own } = run.cluster;
  const [shape] = await shapesOf(engine.name);
  if (!shape) throw new Error(`${engine.name} has no chart`);
  const { chart, workload, login, options = [] } = shape;
  const ends = run.cleanup.use(new AsyncDisposableStack());
  const { namespace, end } = await startPlace(own.bench, `${own.namespace}-adopt-${run.applied.length}`);
  ends.defer(end);
  const dns = await variableOf('CONTROL_IP');
  const start = () => ends.adopt(startApplication(engine.name, login, namespace, dns), (each) => each.stop());
  const quorate = (line: string) => run.command(`quorate ${line} -n ${namespace} --yes`, { limitMs });
  const adopt = `adopt ${workload} --name new ${options.join(' ')}`;
  const install = () =>
    helmOf(own.bench)(
      'upgrade',
      '--install',
      chart,
      chartPath(shape),
      '-n',
      namespace,
      '--wait',
      '--timeout=4m',
    );
  const isInstalled = await run.attempt(install());
  const application = start();
  if (isInstalled) await quorate(`${adopt} --no-wait`);

  return async () => {
    await using _ended = ends;
    const wasHindered = !run.applied.at(-1)?.has('operation-fails');
    if (!isInstalled) await install();
    // A fault may have failed the promotion. The next one must not fail.
    const first = await run.command(`quorate ${adopt} -n ${namespace} --yes`, {
      limitMs,
      mayRefuse: wasHindered,
    });
    if (!first.isDone) await quorate(`promote ${engine.name}/new`);
    if (!first.isDone && !(await quorate(adopt)).isDone) return;
    // No node agent resets this machine's connections to a lost node.
    const reader = wasHindered ? start() : application;
    try {
      await reader.writes();
    } catch (error) {
      return run.report([{ rule: 'connection-stuck', evidence: `after the adoption: ${messageOf(error)}` }]);
    }
    // Redis acknowledges writes that a lost node takes along.
    if (wasHindered && engine.name === 'redis') return;
    await reader.verify(application).then(
      (count) => run.timeline.add('result', `the adopted cluster has all ${count} writes`),
      (error) => run.report([{ rule: 'write-lost', evidence: `after the adoption: ${messageOf(error)}` }]),
    );
  };
}

export const adoption: Record<string, Operation> = {
  adopt: { reach: 'pod', run: async (run) => checks.has(run) || checks.set(run, await begin(run)) },
  'check-adoption': {
    isCheck: true,
    async run(run) {
      await checks.get(run)?.();
      checks.delete(run);
    },
  },
};
