import { connectBus } from '../../libs/bus/bus.ts';
import { retentionOf } from '../../libs/bus/retention.ts';
import type { WatchableKube } from '../../libs/kube/client.ts';
import { serveKubes } from '../../libs/kube/registered/serve.ts';
import { kubesOf } from '../../libs/kube/registered/settings.ts';
import { connectTasks } from '../../libs/queue/tasks.ts';
import { startWorker } from '../../libs/queue/worker.ts';
import { mainChannel } from '../../libs/reconciler/channel.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import { natsAccess, redisAccess } from '../../libs/service/access.ts';
import { digestKeyOf } from '../../libs/service/digest-key.ts';
import type { Log } from '../../libs/service/log.ts';
import { reportKubes } from '../../libs/service/metrics.ts';
import { createOutage, shareOutage } from '../../libs/service/outage.ts';
import type { Service } from '../../libs/service/run.ts';
import { crashGuard } from './crash-guard.ts';
import { dispatch } from './dispatch.ts';
import type { Term } from './election.ts';
import { createPolls } from './health-polls.ts';
import { workerMetrics } from './metrics.ts';
import { openOutbox } from './outbox.ts';
import { findOwnImage } from './own-image.ts';
import { pollHandler, reconcile } from './reconcile.ts';
import { reporter } from './report.ts';
import { resync } from './resync.ts';
import { sampleDatabases, sampledMetrics } from './sampling.ts';
import type { workerSettings } from './settings.ts';
import { sampleUsage, usageMetrics } from './usage.ts';

/** The grace period of a running reconcile. The whole shutdown fits in a pod's default 30 s. */
const finishReconcileMs = 15_000;

/**
 * Turns events into tasks, and tasks into reconciles. Workers are stateless, so any number may run. Each Kubernetes
 * cluster has its own queue, connections and concurrency limit.
 */
export function workerService(engines: Engine[], term?: Term): Service<typeof workerSettings> {
  return async ({ config, log, signal, health, metrics, tracing }) => {
    const { QUORATE_INSTANCE: instance, QUORATE_LOCK_MS: lockMs, QUORATE_RESYNC_MS: periodMs } = config;
    const kubes = kubesOf(config);
    reportKubes(metrics, kubes.present);
    // Nothing waits for it: a job pod with an outdated image is recreated.
    void findOwnImage(kubes.home, signal);
    const bus = await connectBus({
      ...natsAccess(config),
      name: `worker ${instance}`,
      streams: retentionOf(config),
      log,
      signal,
    });
    const observed = workerMetrics(metrics, bus);
    const usage = {
      // The main release counts the clusters of all channels.
      everyMs: config.QUORATE_CHANNEL === mainChannel ? config.QUORATE_USAGE_MS : 0,
      mayExec: config.QUORATE_USAGE_EXEC === 'true',
      latest: usageMetrics(metrics),
    };
    const sampling = {
      // As with usage, the main release reads the clusters of all channels.
      everyMs: config.QUORATE_CHANNEL === mainChannel ? config.QUORATE_SAMPLE_MS : 0,
      samples: sampledMetrics(metrics, engines),
    };
    const digestKey = digestKeyOf(config);
    const access = redisAccess(config);
    const outage = shareOutage(createOutage(log, 'Redis', access.url));

    async function serve(kube: WatchableKube, kubeLog: Log, kubeSignal: AbortSignal): Promise<void> {
      const redis = { ...access, kube: kube.id, log: kubeLog };
      // Closed in reverse order, also where something after it cannot be opened.
      await using opened = new AsyncDisposableStack();
      const redisOutage = opened.adopt(outage(), (each) => each.end());
      const tasks = opened.adopt(connectTasks(redis), (each) => each.close());
      const wake = (key: string) => tasks.wake(key, { eventId: 'record/late' });
      const outbox = opened.adopt(openOutbox(bus, wake, kubeLog), (each) => each.close());
      const counts = opened.adopt(observed(kube.id, tasks), (each) => each.end());
      const scope = {
        namespaces: kube.namespaces,
        annotatedOnly: config.QUORATE_CLUSTER_WIDE === 'annotated',
        channel: config.QUORATE_CHANNEL,
      };
      const looks = createPolls({ periodMs, pollMs: config.QUORATE_POLL_MS, count: counts.look });
      const look = pollHandler({ engines, scope, looks });
      const pass = reconcile({
        kube,
        engines,
        scope,
        looks,
        attempt: crashGuard(tasks, kubeLog),
        worker: instance,
        digestKey,
        tracing,
        log: kubeLog,
        record(key, decision, signal) {
          counts.pass(decision);
          if (decision.plan?.unanswered && kube === kubes.home) term?.suspect(decision.plan.unanswered);
          return outbox.send(key, decision, signal);
        },
      });
      const worker = opened.adopt(
        startWorker(
          {
            ...redis,
            outage: redisOutage,
            concurrency: config.QUORATE_CONCURRENCY,
            look: (key, ...given) =>
              health.work(`the health poll of ${kube.id}: ${key}`, () => look(key, ...given)),
            lockDurationMs: lockMs,
            stalledIntervalMs: Math.round(lockMs / 2),
            closeTimeoutMs: finishReconcileMs,
          },
          (task, lock, leave) =>
            health.work(`the reconcile of ${kube.id}: ${task.key}`, async () =>
              pass(task, (await term?.permit(lock)) ?? lock, leave),
            ),
        ),
        (each) => each.close(),
      );
      counts.cutOff(worker.cutOffCount);
      const own = { name: instance, concurrency: config.QUORATE_CONCURRENCY };
      bus.answerAsWorker({ kube: kube.id, signal: kubeSignal }, reporter(own, worker, tasks));
      if (kube === kubes.home)
        health.ready({ NATS: bus.connected, Redis: tasks.connected, 'Kubernetes API': kube.answers });
      await Promise.all([
        dispatch({
          bus,
          tasks,
          engines,
          kube: kube.id,
          stored: counts.event,
          tracing,
          log: kubeLog,
          signal: kubeSignal,
        }),
        resync({
          kube,
          engines,
          tasks,
          periodMs,
          wakesAll: term?.isNew === true,
          log: kubeLog,
          signal: kubeSignal,
        }),
        usage.everyMs > 0 &&
          sampleUsage({ kube, engines, bus, tasks, ...usage, log: kubeLog, signal: kubeSignal }),
        sampling.everyMs > 0 &&
          sampleDatabases({ kube, engines, tasks, ...sampling, log: kubeLog, signal: kubeSignal }),
      ]);
    }

    await serveKubes({ ...kubes, serve, log, signal });
    await Promise.all([bus.close(), kubes.home.close()]);
  };
}
