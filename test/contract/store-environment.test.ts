import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createPlainServer, type Server } from 'node:http';
import { createServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { createCa, yearFrom } from '../../libs/certificates/ca.ts';
import { compileCache } from '../../libs/service/cache.ts';

/** What a backup pod takes from its environment: a private CA, a proxy and a workload identity. All servers are on loopback. */

const dir = mkdtempSync(join(tmpdir(), 'quorate-store-'));
after(() => rmSync(dir, { recursive: true }));
const fileWith = (name: string, content: string) => {
  writeFileSync(join(dir, name), content);
  return join(dir, name);
};

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  after(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

const authority = await createCa('private', yearFrom(new Date()));
const { certificate, key } = await authority.issue({
  commonName: 'store',
  usages: ['server'],
  names: ['localhost'],
});

const requests: { authorization: string; body: string }[] = [];
const sts = `<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>assumed</AccessKeyId>
<SecretAccessKey>dummy</SecretAccessKey><SessionToken>dummy</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`;
const port = await portOf(
  createServer({ cert: certificate, key }, async (request, reply) => {
    const { method, url = '', headers } = request;
    requests.push({ authorization: headers.authorization ?? '', body: await text(request) });
    if (url.endsWith('/token'))
      reply.setHeader('content-type', 'application/json').end('{"access_token":"granted","expires_in":3600}');
    else if (method === 'POST') reply.end(sts);
    else reply.writeHead(url.startsWith('/account/') ? 202 : 204).end();
  }),
);
const endpoint = `https://localhost:${port}`;

let tunnels = 0;
const proxy = createPlainServer().on('connect', (_request, client) => {
  tunnels++;
  const server = connect(port, '127.0.0.1', () => client.write('HTTP/1.1 200 OK\r\n\r\n'));
  for (const socket of [client, server]) socket.on('error', () => undefined);
  client.pipe(server).pipe(client);
});
const HTTPS_PROXY = `http://127.0.0.1:${await portOf(proxy)}`;
const NODE_EXTRA_CA_CERTS = fileWith('ca.crt', authority.certificate);

const secret = {
  AWS_ACCESS_KEY_ID: 'dummy',
  AWS_SECRET_ACCESS_KEY: 'dummy',
  AZURE_STORAGE_ACCOUNT: 'dummy',
  AZURE_STORAGE_KEY: 'ZHVtbXk=',
  'access-token': 'dummy',
};
const places = {
  s3: { bucket: 'b', region: 'here', endpoint, forcePathStyle: true },
  gcs: { bucket: 'b', endpoint },
  azure: { container: 'b', endpoint: `${endpoint}/account` },
};

/** Deletes an object from a process of its own, because Node reads some of these variables only at startup. */
function deleteWith(env: object, to: object, entries: object = secret) {
  const script = `
    (await import('./libs/store/proxy.ts')).followProxy();
    const store = await (await import('./libs/store/open.ts')).openStore(...JSON.parse(process.argv[1]));
    await store.delete('object', new AbortController().signal);
    process.exit(0);`;
  const args = ['--input-type=module', '-e', script, JSON.stringify([to, entries, ''])];
  return promisify(execFile)(process.execPath, args, {
    env: {
      NODE_COMPILE_CACHE: compileCache(),
      NODE_EXTRA_CA_CERTS,
      AWS_EC2_METADATA_DISABLED: 'true',
      ...env,
    },
  });
}

for (const [kind, place] of Object.entries(places))
  test(`${kind} is reached through the proxy with a private CA, unless NO_PROXY names it`, async () => {
    const to = { [kind]: { ...place, secret: 's' } };
    tunnels = 0;
    await deleteWith({ HTTPS_PROXY, NO_PROXY: 'localhost' }, to);
    assert.equal(tunnels, 0);
    await deleteWith({ HTTPS_PROXY }, to);
    assert.equal(tunnels, 1);
  });

test('azure is reached through HTTP_PROXY if HTTPS_PROXY is not set', async () => {
  tunnels = 0;
  await deleteWith({ HTTP_PROXY: HTTPS_PROXY }, { azure: { ...places.azure, secret: 's' } });
  assert.equal(tunnels, 1);
});

const token = fileWith('token', 'of-the-service-account');

test("Google's token is requested through the proxy", async () => {
  const credentials = JSON.stringify({
    // Unlike a service account's key, this type can name a local server.
    type: 'external_account_authorized_user',
    audience: 'pool',
    client_id: 'client',
    client_secret: 'dummy',
    refresh_token: 'of-the-user',
    token_url: `${endpoint}/v1/token`,
  });
  tunnels = 0;
  await deleteWith(
    { HTTPS_PROXY },
    { gcs: { ...places.gcs, secret: 's' } },
    { 'credentials.json': credentials },
  );
  // The token and the object may share a tunnel. A third would be the retry of a dropped tunnel.
  assert.ok(tunnels === 1 || tunnels === 2, `${tunnels} tunnels`);
  assert.match(requests.at(-2)?.body ?? '', /refresh_token=of-the-user/);
  assert.equal(requests.at(-1)?.authorization, 'Bearer granted');
});

test("without a Secret, S3 is reached with the role of the pod's service account", async () => {
  const env = {
    AWS_ROLE_ARN: 'arn:aws:iam::1:role/a',
    AWS_WEB_IDENTITY_TOKEN_FILE: token,
    AWS_ENDPOINT_URL_STS: endpoint,
  };
  await deleteWith(env, { s3: places.s3 });
  assert.match(requests.at(-2)?.body ?? '', /WebIdentityToken=of-the-service-account/);
  assert.match(requests.at(-1)?.authorization ?? '', /Credential=assumed\//);
});

test("without a Secret, Azure is reached with the identity of the pod's service account", async () => {
  const env = {
    AZURE_CLIENT_ID: 'client',
    AZURE_TENANT_ID: 'tenant',
    AZURE_FEDERATED_TOKEN_FILE: token,
    AZURE_AUTHORITY_HOST: endpoint,
  };
  await deleteWith(env, { azure: places.azure });
  assert.match(requests.at(-2)?.body ?? '', /client_id=client.*client_assertion=of-the-service-account/);
  assert.equal(requests.at(-1)?.authorization, 'Bearer granted');
});
