import assert from 'node:assert/strict';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { natsLifecycle } from '../lifecycles/nats.ts';
import { clusterOf, ipOf, type Scenario } from './scenario.ts';

export const nats: Scenario = (seen, phase) => {
  const cluster = clusterOf(seen, 'events', natsLifecycle);
  const tag = 'a "b" \\ $HOME $(id) `id`\n} #';
  const config = {
    max_payload: '2MB',
    debug: true,
    server_tags: [tag],
    mappings: { 'old.>': 'new.>' },
    jetstream: { max_memory_store: '64MB', domain: 'hub' },
    cluster: { connect_retries: 7 },
  };

  /** Of each member, as a client finds it. */
  const payloads = () =>
    Promise.all(
      cluster.pods().map(async (pod) => {
        const client = await connect({ servers: ipOf(pod), reconnect: false });
        const { info } = client;
        await client.close();
        return info?.max_payload;
      }),
    );

  phase('config reaches the server as typed', async () => {
    await cluster.create({ ...natsLifecycle.upgrade.spec, config });
    await cluster.settles(3);
    const [pod = assert.fail()] = cluster.pods();
    const client = await connect({ servers: ipOf(pod) });
    const messages = client.subscribe('new.one', { max: 1 });
    client.publish('old.one', new Uint8Array(1_500_000));
    for await (const { data } of messages) assert.equal(data.length, 1_500_000);
    assert.equal((await (await jetstreamManager(client)).getAccountInfo()).domain, 'hub');
    await client.close();
    const varz = Object(await (await fetch(`http://${ipOf(pod)}:8222/varz`)).json());
    assert.deepEqual([varz.tags, varz.jetstream.config.max_memory], [[tag.toLowerCase()], 64 * 2 ** 20]);
    assert.match(await cluster.logOf(pod.metadata.name), /\[DBG\]/);
  });

  phase('a setting that NATS does not know is rolled back and quoted', async () => {
    await cluster.patch({ config: { max_paylaod: 1 } });
    assert.match(await cluster.untilBlocked('SettingsRefused'), /max_paylaod/);
    assert.deepEqual(await payloads(), Array(3).fill(2 * 2 ** 20));
  });

  phase('without config, the defaults return', async () => {
    await cluster.patch({ config: null });
    await cluster.settles(3);
    assert.deepEqual(await payloads(), Array(3).fill(2 ** 20));
  });
};
