import { Counter, type Registry } from 'prom-client';
import type { Bus } from '../../libs/bus/bus.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import { countDeadLetters, countRedeliveries } from '../../libs/service/metrics.ts';

/** Registers the bus metrics, and returns a wrapper that counts status writes. */
export function countingKubes(
  registry: Registry,
  bus: Pick<Bus, 'deadLetterCount' | 'redeliveredCount'>,
): (kube: Kube) => Kube {
  countDeadLetters(registry, bus.deadLetterCount);
  countRedeliveries(registry, bus.redeliveredCount);
  const writes = new Counter({
    name: 'quorate_status_writes_total',
    help: 'Status updates of custom resources, by kube. A decision that changes nothing causes no update',
    labelNames: ['kube'],
    registers: [registry],
  });
  return (kube) => ({
    ...kube,
    async patchStatus(...call) {
      const written = await kube.patchStatus(...call);
      writes.inc({ kube: kube.id });
      return written;
    },
  });
}
