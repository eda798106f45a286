import { connectBus } from '../../libs/bus/bus.ts';
import { retentionOf } from '../../libs/bus/retention.ts';
import { isError } from '../../libs/errors/catalogue.ts';
import { serveKubes } from '../../libs/kube/registered/serve.ts';
import { kubesOf } from '../../libs/kube/registered/settings.ts';
import { attributesOf } from '../../libs/reconciler/attributes.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import { type Decision, readDecision } from '../../libs/reconciler/decision.ts';
import { natsAccess } from '../../libs/service/access.ts';
import { reportKubes } from '../../libs/service/metrics.ts';
import type { Service } from '../../libs/service/run.ts';
import { formatTraceparent } from '../../libs/service/traceparent.ts';
import { type Tracing, traced } from '../../libs/service/tracing.ts';
import { countingKubes } from './metrics.ts';
import { writeDecision } from './observe.ts';
import { reportRefusal } from './refusal.ts';
import type { observerSettings } from './settings.ts';

/**
 * The only writer of status, conditions and Kubernetes Events, which it derives from decision records. Any number may
 * run.
 */
export function observerService(engines: Engine[]): Service<typeof observerSettings> {
  return async ({ config, log, signal, health, metrics, tracing }) => {
    const kubes = kubesOf(config);
    reportKubes(metrics, kubes.present);
    const name = `observer ${config.QUORATE_INSTANCE}`;
    const bus = await connectBus({ ...natsAccess(config), name, streams: retentionOf(config), log, signal });
    const counting = countingKubes(metrics, bus);
    health.ready({ NATS: bus.connected, 'Kubernetes API': kubes.home.answers });
    await serveKubes({
      ...kubes,
      log,
      signal,
      refused: (refusal) => reportRefusal(kubes.home, refusal, new Date()),
      serve: (kube, _log, kubeSignal) => {
        const counted = counting(kube);
        const consumed = { durable: `observer-${kube.id}`, kube: kube.id, signal: kubeSignal };
        return bus.consumeDecisions(consumed, async (record, meta) => {
          if (record['nothingNew'] === true) return;
          const decision = readDecision(record);
          const later = () => readable(bus.laterRecords(meta));
          await health.work(`the status of ${kube.id}: ${decision.key}`, () =>
            tracedWrite(tracing, decision, () =>
              writeDecision({ kube: counted, engines, later, now: () => new Date() }, decision),
            ),
          );
        });
      },
    });
    await Promise.all([bus.close(), kubes.home.close()]);
  };
}

/** Traces the status write as a child of its reconcile. */
function tracedWrite(tracing: Tracing, decision: Decision, write: () => Promise<void>): Promise<void> {
  const { traceId, spanId } = decision;
  if (spanId === undefined) return write();
  const parent = formatTraceparent({ traceId, spanId, sampled: true });
  return traced(tracing, 'write status', { parent, attributes: attributesOf(decision) }, write);
}

/** An unreadable record is dead-lettered when it is itself delivered. */
async function* readable(records: AsyncIterable<object>): AsyncGenerator<Decision> {
  for await (const record of records) {
    let decision: Decision;
    try {
      decision = readDecision(record);
    } catch (error) {
      if (!isError(error, 'DECISION_UNREADABLE') && !isError(error, 'FORMAT_NEWER')) throw error;
      continue;
    }
    yield decision;
  }
}
