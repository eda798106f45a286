import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { createCa, yearFrom } from '../../libs/certificates/ca.ts';
import { openRelay } from '../../libs/engines/redis/source/relay.ts';
import { atSource } from '../../libs/engines/redis/source/sessions.ts';
import type { SourceLink, SourceServer } from '../../libs/reconciler/source.ts';
import { startRedis } from '../support/servers.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

test("source.tlsMode applies to queries and to replication, when the source's certificate is for another name", async (t) => {
  const [ca, other] = [
    await createCa('own', yearFrom(new Date())),
    await createCa('other', yearFrom(new Date())),
  ];
  const { certificate, key } = await ca.issue({
    commonName: 'legacy',
    usages: ['server'],
    names: ['legacy'],
  });
  const { host, folder, start } = scriptedMember(t, loopbackHosts(1).join());
  writeFileSync(join(folder, 'tls.pem'), `${certificate}\n${key}`);
  const flags = '--tls-port 6380 --tls-cert-file tls.pem --tls-key-file tls.pem --tls-auth-clients no';
  await start(
    `cd /data; exec redis-server --bind ${host} --port 0 --requirepass theirs --repl-diskless-sync no ${flags}`,
    [],
    {},
  );
  const linkWith = (tls: SourceServer['tls']) =>
    ({
      server: { host, port: 6380, password: 'theirs', tls },
      access: () => ({ password: 'ours' }),
    }) as SourceLink;
  const write = (link: SourceLink, value: string) => atSource(link, ({ call }) => call('SET', 'mode', value));
  await until('it serves', () =>
    write(linkWith({ authority: undefined, mode: 'require' }), '').catch(() => false),
  );
  const server = await startRedis({ arguments: ['--masterauth', 'ours'] });
  const member = new Redis(server.url);
  t.after(() => {
    member.disconnect();
    return server.stop();
  });

  for (const [mode, { certificate: authority }, refusal] of [
    [undefined, ca, /does not match/],
    ['verify-ca', other, /unable to verify/],
    ['verify-ca', ca],
    ['require', other],
  ] as const) {
    const link = linkWith({ authority, mode });
    const relay = await openRelay(link, { address: '127.0.0.1', member: '127.0.0.1', isSecure: false });
    t.after(() => relay.close());
    await member.replicaof('127.0.0.1', relay.port);
    if (refusal) {
      await assert.rejects(write(link, ''), refusal);
      assert.match(await until('the relay fails', () => relay.error), refusal);
    } else {
      await write(link, String(mode));
      await until('it replicates', async () => (await member.get('mode').catch(() => '')) === mode);
    }
  }
});
