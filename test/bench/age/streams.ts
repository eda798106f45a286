import { setTimeout as sleep } from 'node:timers/promises';
import { connectBus } from '../../../libs/bus/bus.ts';
import { defaultLimits } from '../../../libs/bus/streams.ts';
import { event, parts } from '../../contract/bus-setup.ts';
import { createTestLog } from '../../support/log.ts';
import { install } from '../installation.ts';
import { ownMiB } from '../memory.ts';

/** The size of a pod, and of a decision record. */
const filler = 'x'.repeat(16_000);

/** Prints the memory of NATS and the operator after a restart with full streams. Every event is of another deleted pod. */
export async function measureFullStreams(log: (line: string) => void): Promise<void> {
  await using opened = new AsyncDisposableStack();
  const { stack } = await install(opened, []);
  const [nats, operator] = [stack.process('nats-server'), stack.process('operator')];
  const { signal } = new AbortController();
  const bus = await connectBus({
    url: stack.natsUrl,
    name: 'bench',

    log: createTestLog(),
    signal,
  });
  for (let index = 0; index < defaultLimits.events.maxBytes / filler.length; index++) {
    const name = `pod-${index}`;
    const { data, ...added } = event(name, 1);
    await Promise.all([
      bus.publishEvent(parts(name), {
        ...added,
        type: 'io.quorate.kube.deleted',
        data: { ...data, spec: filler },
      }),
      // Of another Kubernetes, so that no observer reads it.
      bus.publishDecision('other', { engine: 'etcd', namespace: 'bench', name: `db-${index % 1000}` }, name, {
        filler,
      }),
    ]);
  }
  await bus.close();
  for (const each of [operator, nats]) await each.stop();
  for (const each of [nats, operator]) await each.start();
  const samples: number[][] = [];
  for (let second = 0; second < 360; second++, await sleep(1000))
    samples.push([nats, operator].map(({ pid }) => Math.round(ownMiB(pid))));
  for (const [column, { name }] of [nats, operator].entries()) {
    const mib = samples.map((sample) => sample[column] ?? 0);
    log(`${name}: at most ${Math.max(...mib)} MiB, and ${mib.at(-1)} MiB after six minutes`);
  }
}
