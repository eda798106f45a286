import assert from 'node:assert/strict';
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect as connectNats } from '@nats-io/transport-node';
import { connectBus } from '../../libs/bus/bus.ts';
import { retentionOf, retentionSettings } from '../../libs/bus/retention.ts';
import { defaultLimits, ensureStreams } from '../../libs/bus/streams.ts';
import { decisionFilter } from '../../libs/bus/subjects.ts';
import { freePort } from '../../services/cli/processes/servers.ts';
import { createTestLog } from '../support/log.ts';
import { startNats } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { event, parts, withBus } from './bus-setup.ts';

const key = { engine: 'etcd', namespace: 'default', name: 'a' };

test("each cluster's last record can be read during continuous writes", () =>
  withBus(async ({ bus, stop: { signal } }) => {
    let count = 0;
    let reading = true;
    const store = async () => {
      count++;
      await bus.publishDecision('local', key, `pass-${count}`, { count });
    };
    await bus.publishDecision('local', { ...key, name: 'b' }, 'other', { count: 0 });
    await store();
    const writing = (async () => {
      while (reading) await store();
    })();
    try {
      for (let round = 0; round < 100; round++) {
        const before = count - 1;
        const last: number[] = [];
        const options = {
          stream: 'decisions',
          filter: decisionFilter('local'),
          lastOnly: true,
          signal,
        } as const;
        for await (const { payload } of bus.read(options)) last.push(JSON.parse(payload).count);
        assert.equal(last[0], 0);
        assert.ok((last.at(-1) ?? 0) >= before, `read ${last}, when ${before} was stored already`);
      }
    } finally {
      reading = false;
      await writing;
    }
  }));

test('the settings decide retention, and a reader neither creates nor changes streams', async () => {
  const nats = await startNats();
  const signal = AbortSignal.timeout(60_000);
  const given = { url: nats.url, name: 'test', log: createTestLog(), signal };
  const raw = await connectNats({ servers: nats.url });
  const manager = await jetstreamManager(raw);
  const configs = async () =>
    Object.fromEntries(
      (await manager.streams.list().next()).map(({ config }) => [
        config.name,
        [config.max_age / 3.6e12, config.max_bytes / 2 ** 20],
      ]),
    );
  try {
    const reader = await connectBus({ ...given, streams: 'as they are' });
    assert.deepEqual(await configs(), {});
    const empty = reader.read({ stream: 'decisions', signal });
    for await (const message of empty) assert.fail(message.payload);
    const config = retentionSettings.parse({ QUORATE_EVENTS_HOURS: '48', QUORATE_DECISIONS_MIB: '512' });
    const keeper = await connectBus({ ...given, streams: retentionOf(config) });
    const kept = { EVENTS: [48, 1024], DECISIONS: [720, 512], DEAD: [720, 64] };
    assert.deepEqual(await configs(), kept);
    const second = await connectBus({ ...given, streams: 'as they are' });
    assert.deepEqual(await configs(), kept);
    const changed = await connectBus({ ...given });
    assert.deepEqual((await configs())['EVENTS'], [168, 1024]);
    await Promise.all([reader, keeper, second, changed].map((bus) => bus.close()));
  } finally {
    await raw.close();
    await nats.stop();
  }
});

test('in a NATS cluster each stream has three replicas, and survives the loss of a server', async () => {
  const routes = await Promise.all([1, 2, 3].map(() => freePort()));
  const route = (port: number) => `nats://127.0.0.1:${port}`;
  const servers = await Promise.all(
    routes.map((port, index) =>
      startNats({
        arguments: [
          ...['--server_name', `n${index}`, '--cluster_name', 'test', '--cluster', route(port)],
          ...['--routes', routes.map(route).join()],
        ],
      }),
    ),
  );
  const [first, , last] = servers;
  const stop = new AbortController();
  const log = createTestLog();
  const connect = () => connectBus({ url: first?.url ?? '', name: 'test', log, signal: stop.signal });
  const bus = await connect();
  try {
    // If a server joins late, the next client to connect adds the replicas.
    await until('each stream is on three', async () => {
      await (await connect()).close();
      const nats = await connectNats({ servers: first?.url ?? '' });
      const streams = await (await jetstreamManager(nats)).streams.list().next();
      await nats.close();
      return streams.length === 3 && streams.every(({ config }) => config.num_replicas === 3);
    });
    await last?.kill9();
    const isStored = () =>
      bus
        .publishEvent(parts('a'), event('a', 1))
        .then(() => true)
        .catch(() => false);
    await until('an event is stored by the other two', isStored, 30_000);
  } finally {
    stop.abort();
    await bus.close();
    await Promise.all(servers.map((server) => server.stop()));
  }
});

test('several clients create the streams at once, on a server with space for just those', async (t) => {
  await using dir = await mkdtempDisposable(join(tmpdir(), 'quorate-streams-'));
  const config = join(dir.path, 'nats.conf');
  await writeFile(config, 'jetstream { max_file_store: 2200MB }');
  const nats = await startNats({ arguments: ['--config', config] });
  const connection = await connectNats({ servers: nats.url });
  t.after(() => connection.close().then(() => nats.stop()));
  const manager = await jetstreamManager(connection);
  const created = await Promise.all(
    [0, 100, 200].map((settleMs) => ensureStreams(manager, defaultLimits, { isClustered: false, settleMs })),
  );
  assert.equal(new Set(created).size, 1);
});

test('if NATS cannot reserve the space of the streams, the log says how much that is and what to do', async (t) => {
  const nats = await startNats();
  t.after(() => nats.stop());
  const [log, stop] = [createTestLog(), new AbortController()];
  const streams = retentionOf(retentionSettings.parse({ QUORATE_EVENTS_MIB: String(2 ** 30) }));
  const connecting = connectBus({ url: nats.url, name: 'test', log, signal: stop.signal, streams });
  await until('the outage is logged', () => log.lines.length > 0).finally(() => stop.abort());
  await assert.rejects(connecting);
  assert.match(JSON.stringify(log.lines), /they reserve 1073742912 MiB\. Give NATS more disk space/);
});
