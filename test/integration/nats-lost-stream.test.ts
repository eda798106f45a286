import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '@nats-io/transport-node';
import { connectMember } from '../../libs/engines/nats/client/client.ts';
import { observeLostStreams } from '../../libs/engines/nats/streams.ts';
import { script } from '../../libs/members/scripts/load.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

const start = script('libs/engines/nats/pod/start.sh');
const passwords = { password: 'for-clients', members: '0123456789abcdef' };
const variables = {
  QUORATE_PASSWORD: passwords.password,
  MEMBERS_PASSWORD: passwords.members,
  REQUIRES_PASSWORD: 'yes',
};

test('real servers report a stream with one replica, and its loss', { timeout: 300_000 }, async (t) => {
  const hosts = loopbackHosts(3);
  const members = hosts.map((host) => scriptedMember(t, host));
  for (const member of members) await member.start(start, [member.host, 'test', ...hosts], variables);
  const admin = (host: string) => connectMember(host, t.signal, { passwords });
  const holders = async (): Promise<string[]> => {
    const reports = await Promise.all(hosts.map((host) => admin(host).look()));
    return hosts.filter((_, index) => reports[index]?.hasSoleStream);
  };
  async function create(name: string, replicas: number): Promise<boolean> {
    const client = await connect({ servers: hosts, user: 'app', pass: passwords.password, reconnect: false });
    const config = JSON.stringify({ name, num_replicas: replicas });
    const reply = await client.request(`$JS.API.STREAM.CREATE.${name}`, config).finally(() => client.close());
    return reply.json<{ error?: object }>().error === undefined;
  }

  await until('a replicated stream exists', () => create('safe', 3).catch(() => false), 120_000);
  assert.deepEqual(await holders(), []);
  await until('a default stream exists', () => create('sole', 0).catch(() => false), 60_000);
  const [holder, ...others] = await holders();
  assert.deepEqual([typeof holder, others], ['string', []]);

  await members.find(({ host }) => host === holder)?.stop();
  const left = hosts.filter((host) => host !== holder);
  async function lostStreams(): Promise<unknown> {
    const reports = await Promise.all(
      left.map(async (ip) => [ip, { ok: true, value: await admin(ip).look() }]),
    );
    const pods = { ok: true, value: left.map((ip) => ({ name: ip, ip })) };
    const facts = { pods, members: Object.fromEntries(reports) };
    const { lostStreams: found } = await observeLostStreams(facts as never, t as never, admin);
    return found?.ok && found.value;
  }
  await until('the other members have a leader', lostStreams, 120_000);
  assert.deepEqual(await lostStreams(), { count: 1, names: ['sole'] });
});
