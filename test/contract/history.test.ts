import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { openHistoryMove } from '../../libs/bus/history.ts';
import { defaultLimits } from '../../libs/bus/streams.ts';
import { until } from '../support/wait.ts';
import { event as bare, parts, withBus } from './bus-setup.ts';

function event(name: string, version: number) {
  const metadata = { name, uid: name, resourceVersion: String(version) };
  return { ...bare(name, version), data: { apiVersion: 'v1', kind: 'Pod', metadata } };
}

test("a standby's history is appended to the main one without duplicates, and is not handled again", () =>
  withBus((main) =>
    withBus(async (standby) => {
      const { log, stop } = main;
      const { signal } = stop;
      await main.bus.publishEvent(parts('same'), event('same', 1));
      await main.bus.publishEvent(parts('changed'), event('changed', 1));
      await standby.bus.publishEvent(parts('same'), { ...event('same', 1), id: 'told again' });
      await standby.bus.publishEvent(parts('changed'), event('changed', 2));

      const servers = { from: standby.nats.url, to: main.nats.url };
      await using move = await openHistoryMove({ ...servers, streams: defaultLimits, log, signal });
      await move.copy();
      await standby.bus.publishEvent(parts('late'), event('late', 1));
      await move.copy();
      await move.forget();
      await main.bus.publishEvent(parts('next'), event('next', 1));

      const eventsOf = ({ bus }: typeof main) =>
        Readable.from(bus.read({ stream: 'events', signal }))
          .map(({ payload }) => JSON.parse(payload))
          .toArray();
      const stored = await eventsOf(main);
      assert.deepEqual(
        stored.map(({ data, type }) => `${data.metadata.name} ${type.split('.').at(-1)}`),
        ['same added', 'changed added', 'changed modified', 'late added', 'next added'],
      );
      assert.deepEqual(await eventsOf(standby), []);
      const handled: string[] = [];
      const consuming = { durable: 'test', kube: 'local', concurrency: 1, signal };
      main.background(main.bus.consumeEvents(consuming, async ({ id }) => void handled.push(id)));
      await until('the last one is handled', () => handled.includes('next/1/added'));
      assert.ok(!handled.includes('late/1/added') && !handled.includes('changed/2/added'));
    }),
  ));
