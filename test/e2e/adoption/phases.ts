import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe } from 'node:test';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { askedSourceOf, sourceStateOf, sourceStatusOf } from '../../../services/cli/source/operations.ts';
import { type Work, workAgain } from '../../apps/app.ts';
import { install } from '../../apps/packages.ts';
import { Workplace } from '../../apps/workplace.ts';
import { variableOf } from '../../kubernetes/nodes.ts';
import { until } from '../../support/wait.ts';
import { realBenchOf } from '../bench/bench.ts';
import { helmOf } from '../bench/helm.ts';
import { createKubectl } from '../bench/kubectl.ts';
import type { Seen } from '../cluster.ts';
import { quorate } from '../command-line.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { secretOf } from '../postgres-source.ts';
import { conditionOf, openStage } from '../stage.ts';
import { startApplication } from './application.ts';
import { refusedService } from './refused-service.ts';
import { chartPath, type Shape, shapesOf } from './shapes/shape.ts';

/** The first promotion fails in its pause, and each phase loses the source pod and the workers. */
const isInterrupted = process.env['INTERRUPT'] === 'yes';

/** Each chart of an engine is adopted under a writer, on the four nodes. `SHAPE=NAME,NAME` runs only those charts. */
export async function testAdoptions(engine: string): Promise<void> {
  const [shapes, seen] = [await shapesOf(engine), await openStage()];
  for (const shape of shapes)
    if (process.env['SHAPE']?.split(',').includes(shape.chart) ?? true) adoptionPhases(seen, engine, shape);
}

function adoptionPhases(seen: Seen, engine: string, shape: Shape): void {
  const { chart, workload, login, options = [], prints, program, isUndone } = shape;
  const { stage, watched } = seen;
  const name = `${chart}-new`;
  const helm = (...args: string[]) => helmOf(stage.bench)(...args, '--namespace', stage.namespace);
  const run = (...args: string[]) =>
    quorate(stage, ...args).catch(({ stdout, stderr }: { stdout: string; stderr: string }) => {
      throw new Error(`quorate ${args.join(' ')}:\n${stdout}${stderr}`);
    });
  const adopt = (...args: string[]) => run('adopt', workload, ...args);
  const resource = () => watched.resource(name) ?? ({ metadata: {} } as KubeObject);
  const state = () => sourceStateOf(resource());
  const waitFor = (what: string, condition: () => unknown) =>
    until(what, condition, 300_000).catch((cause: unknown) => {
      throw new Error(`${what}: never. ${JSON.stringify([state(), resource()['status']])}`, { cause });
    });
  // A cluster is Ready while a replica still copies the data, and refuses a switchover to that replica.
  const isSettled = () =>
    conditionOf(resource(), 'Ready')?.status === 'True' &&
    conditionOf(resource(), 'Reconciling')?.status === 'False';
  const guarded = () => stage.list('services,secrets,pvc', `quorate.io/adopt-into=${engine}.${name}`);
  const uids = (objects: KubeObject[]) =>
    objects.map(({ metadata }) => [metadata.name, metadata.uid, metadata.deletionTimestamp]);
  const replicas = () => stage.kubectl('get', workload, '-o', 'jsonpath={.spec.replicas}');
  const patchAdopt = (adopted: object) =>
    stage.feed(
      'patch',
      resource(),
      '--type=merge',
      '-p',
      JSON.stringify({ spec: { source: { adopt: adopted } } }),
    );

  async function interrupt(what: string, isThere: () => unknown): Promise<void> {
    await waitFor(what, isThere);
    const now = ['--grace-period=1', '--wait=false', '--ignore-not-found'];
    const workers = ['-l', 'app.kubernetes.io/component=worker', '-n', realBenchOf(stage).operatorNamespace];
    await Promise.all([
      stage.kubectl('delete', 'pod', `${name}-source`, ...now),
      stage.kubectl('delete', 'pod', ...workers, ...now),
    ]);
    console.log(`${chart}: interrupted while ${what}, in the phase ${state()?.phase ?? 'Checking'}`);
  }

  describe(chart, { concurrency: 1 }, () => {
    const phase = sequentialPhases();
    let application: ReturnType<typeof startApplication>;
    let forgetLaterWrites: () => void;
    let work: Work | undefined;
    const ends = new DisposableStack();
    async function startProgram(
      { app, secret, entries }: NonNullable<typeof program>,
      dns: string,
    ): Promise<Work> {
      const address = { host: `${login.host}.${stage.namespace}.svc`, port: String(login.port) };
      await stage.apply(secretOf(secret, { ...login, ...address, ...entries }));
      const { path: folder } = ends.use(mkdtempDisposableSync(join(tmpdir(), 'quorate-program-')));
      const [packages, kubectl] = [
        await install(app.packages),
        createKubectl('kubectl', stage.kubeconfigPath),
      ];
      return app.start(
        ends.use(new Workplace({ folder, packages, kubectl, namespace: stage.namespace, dns })),
      );
    }
    after(async () => {
      ends.dispose();
      application?.stop();
      if (watched.resource(name)) await stage.feed('delete', resource(), '--wait=false');
    });

    phase('a dry run prints the manifest, and changes nothing', async () => {
      await helm('install', chart, chartPath(shape), '--wait', '--timeout=4m');
      const dns = await variableOf('CONTROL_IP');
      work = program && (await startProgram(program, dns));
      await work?.('before');
      application = startApplication(engine, login, stage.namespace, dns);
      await application.writes();
      const text = await adopt('--name', name, ...options, '--dry-run');
      console.log(text);
      for (const pattern of prints) assert.match(text, pattern);
      if (login.password) assert.ok(!text.includes(login.password), 'it prints the password');
      for (const document of parseAllDocuments(text))
        await stage.feed('create', document.toJS(), '--dry-run=server');
      assert.deepEqual([await guarded(), watched.resource(name)], [[], undefined]);
      forgetLaterWrites = application.mark();
      application.takePause();
    });

    if (isInterrupted)
      phase('a promotion that fails in its pause reopens the source, and is not repeated', async () => {
        await adopt('--name', name, ...options, '--set', 'source.adopt.cutover=manual', '--yes', '--no-wait');
        await interrupt('it checks the source', () => sourceStatusOf(resource()));
        await interrupt(
          'it follows',
          () => watched.pods(name).length > 0 && stage.get('pod', `${name}-source`),
        );
        assert.match(await adopt(), /is ready\. To move the clients: quorate promote/);
        await using refused = await refusedService(seen, `${name}-old`, `${engine}.${name}`);
        const services = [...(askedSourceOf(resource())?.adopt?.services ?? []), refused.name];
        await patchAdopt({ cutover: 'auto', maxPause: '5s', services });
        await waitFor('it has failed', () => state()?.adoption?.failure);
        await assert.rejects(adopt(), /maxPause is 5s[\s\S]*The clients use the source/);
        await application.verify();
        console.log(`${chart}: the failed promotion paused writes for ${application.takePause()}`);
        await waitFor('it says so', () => conditionOf(resource(), 'Degraded')?.reason === 'AdoptionStalled');
        assert.notEqual(await replicas(), '0');
      });

    phase('the application moves without a restart, and loses no write', async () => {
      if (isInterrupted) {
        await patchAdopt({ maxPause: '10m' });
        await run('promote', `${engine}/${name}`, '--yes', '--no-wait');
        const isPast = (...phases: string[]) => phases.includes(state()?.phase ?? '');
        await interrupt('it compares', () => !isPast('Following'));
        await interrupt('clients are paused', () => state()?.adoption?.pausedMs);
        await interrupt('it detaches', () => !isPast('Draining'));
        await interrupt('it cleans up', () => !isPast('Detaching'));
      }
      // The pause for the source's restart is no part of the one for the promotion.
      if (!isInterrupted && options.includes('--restart-source')) {
        await adopt('--name', name, ...options, '--yes', '--no-wait');
        await waitFor('the source has restarted', () => state());
        await application.verify();
        console.log(`${chart}: the source's restart paused writes for ${application.takePause()}`);
      }
      const text = await (state() ? adopt() : adopt('--name', name, ...options, '--yes'));
      const count = await application.verify();
      console.log(
        `${text.replaceAll(/^(#|---|\w+:$| {2}(?!Left|Warn)).*\n/gm, '')}${chart}: ${count} writes, longest pause ${application.takePause()}`,
      );
      assert.match(text, /has adopted/);
      assert.doesNotMatch(text, /Warning/);
      if (work) assert.deepEqual((await workAgain(work, 'after')).sort(), ['after', 'before']);
      await stage.kubectl('wait', workload, '--for=jsonpath={.spec.replicas}=0');
    });

    phase('it follows a switchover of the new cluster', async () => {
      await waitFor('it is ready', isSettled);
      const isPrimary = ({ metadata }: KubeObject) => metadata.labels?.['quorate.io/role'] === 'primary';
      const next = watched.pods(name).find((pod) => !isPrimary(pod))?.metadata.name ?? '';
      await stage.feed('annotate', resource(), `quorate.io/switchover-to=${next}`);
      await waitFor('it has switched over', () => watched.pods(name).find(isPrimary)?.metadata.name === next);
      // The label moves before the former primary has rejoined, and until then no failover is possible.
      await waitFor(
        'the switchover is done',
        () => !resource().metadata.annotations?.['quorate.io/switchover-to'],
      );
      await application.verify();
      console.log(`${chart}: the switchover paused writes for ${application.takePause()}`);
    });

    if (shape.failsOver)
      phase('it follows a failover of the new cluster', async () => {
        await waitFor('it is ready', isSettled);
        const primary = () =>
          watched.pods(name).find(({ metadata }) => metadata.labels?.['quorate.io/role'] === 'primary');
        const lost = primary()?.metadata.name ?? assert.fail('there is no primary');
        await stage.kubectl('delete', 'pod', lost, '--grace-period=1', '--wait=false');
        await waitFor('it has failed over', () => (primary()?.metadata.name ?? lost) !== lost);
        await application.verify();
        console.log(`${chart}: the failover paused writes for ${application.takePause()}`);
      });

    phase('helm upgrade and rollback send no client back', async () => {
      for (const command of [
        ['upgrade', chart, chartPath(shape), '--force-conflicts'],
        // As Helm 3 does it.
        ['upgrade', chart, chartPath(shape), '--server-side=false'],
        ['rollback', chart, '1', '--force-conflicts'],
      ])
        await assert.rejects(helm(...command), /has adopted it/);
      await application.verify();
      assert.equal(await replicas(), '0');
    });

    if (isUndone)
      phase('the way back has the data from before the pause', async () => {
        assert.match(await adopt('--undo', '--confirm', name), /The clients use .* again/);
        forgetLaterWrites();
        await application.verify();
        console.log(`${chart}: the way back paused writes for ${application.takePause()}`);
        assert.deepEqual([await guarded(), watched.pods(name)], [[], []]);
        await helm('uninstall', chart);
      });
    else
      phase('helm uninstall leaves the Services, the Secret and the PVCs', async () => {
        const before = await guarded();
        assert.ok(before.some(({ kind }) => kind === 'PersistentVolumeClaim'));
        await helm('uninstall', chart, '--wait');
        assert.deepEqual(uids(await guarded()), uids(before));
        assert.equal(await stage.kubectl('get', workload, '--ignore-not-found'), '');
        await application.verify();
      });
  });
}
