import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ConnectionOptions, connect } from '@nats-io/transport-node';
import { connectMember } from '../../libs/engines/nats/client/client.ts';
import { script } from '../../libs/members/scripts/load.ts';
import { loopbackHosts, type ScriptedMember, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

/** Logins at real servers, started by the members' script. */

const start = script('libs/engines/nats/pod/start.sh');

const earlierStart = `echo 'accounts { $SYS { users: [{ user: system, password: system }] } }' >/data/nats.conf
case $(nats-server --version) in *v2.9.*) ;; *) echo 'cluster { pool_size: -1 }' >>/data/nats.conf ;; esac
exec nats-server --config /data/nats.conf --name "$1" --addr 0.0.0.0 --http_port 8222 --jetstream --store_dir /data \
  --cluster_name test --cluster nats://0.0.0.0:6222 --routes "$2"`;

const passwords = { password: 'a "b" \\ $c }\n#é', members: '0123456789abcdef' };
const open = { QUORATE_PASSWORD: passwords.members };
const closed = {
  QUORATE_PASSWORD: passwords.password,
  MEMBERS_PASSWORD: passwords.members,
  REQUIRES_PASSWORD: 'yes',
};

async function logIn({ host }: ScriptedMember, login: ConnectionOptions): Promise<void> {
  await (await connect({ servers: host, reconnect: false, ignoreClusterUpdates: true, ...login })).close();
}

const routesOf = async ({ host }: ScriptedMember): Promise<number> =>
  ((await (await fetch(`http://${host}:8222/routez`)).json()) as { num_routes: number }).num_routes;

test('members get passwords one at a time, and the cluster stays whole', { timeout: 600_000 }, async (t) => {
  const [stranger = '', ...hosts] = loopbackHosts(4);
  const members = hosts.map((host) => scriptedMember(t, host));
  const [first = assert.fail(), second = assert.fail(), third = assert.fail()] = members;
  const admin = ({ host }: ScriptedMember) => connectMember(host, t.signal, { passwords });
  const restart = (member: ScriptedMember, variables: Record<string, string>) =>
    member.start(start, [member.host, 'test', ...hosts], variables);
  /** Quorate reaches the streams and the system account at every member. */
  async function isWhole(member: ScriptedMember): Promise<boolean> {
    await admin(member).countStreams();
    await admin(member).removePeer('unknown');
    return (await routesOf(member)) === 2;
  }
  const untilWhole = async () => {
    for (const member of members)
      await until(`${member.host} is in the cluster`, () => isWhole(member).catch(() => false), 120_000);
  };

  const routes = hosts.map((host) => `nats://${host}:6222`).join();
  for (const member of members) await member.start(earlierStart, [member.host, routes], {});
  await restart(first, open);
  await untilWhole();
  await logIn(first, {});
  await assert.rejects(logIn(first, { user: 'system', pass: 'system' }), /Authorization/);

  for (const member of [second, first, third]) {
    await restart(member, closed);
    await untilWhole();
  }
  await logIn(first, { user: 'app', pass: passwords.password });
  for (const login of [
    {},
    { user: 'app', pass: 'wrong' },
    { user: 'system', pass: passwords.password },
    { user: 'nobody', pass: passwords.members },
  ])
    await assert.rejects(logIn(first, login), JSON.stringify(login));

  const other = scriptedMember(t, stranger);
  await other.start(start, [stranger, 'test', first.host], { QUORATE_PASSWORD: 'another' });
  await until('its route is refused', () => /Authorization Violation/.test(other.output()), 60_000);
  await other.stop();

  await restart(third, { QUORATE_PASSWORD: passwords.password, MEMBERS_PASSWORD: passwords.members });
  await untilWhole();
  await logIn(third, {});

  const monitored = await Promise.all(
    ['varz', 'routez', 'connz?auth=1'].map(async (page) =>
      (await fetch(`http://${first.host}:8222/${page}`)).text(),
    ),
  );
  for (const text of [...monitored, ...members.map((member) => member.output())])
    assert.ok(!text.includes(passwords.members));
});
