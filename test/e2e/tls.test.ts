import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { after, describe } from 'node:test';
import { parse } from 'yaml';
import { createCa, yearFrom } from '../../libs/certificates/ca.ts';
import { type ClientTls, type Connect, connectEtcd } from '../../libs/engines/etcd/client/client.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { dataOf } from '../../libs/members/auth/password.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { olderVersion } from '../support/etcd-versions.ts';
import { until } from '../support/wait.ts';
import { certManagerOn } from './cert-manager/fake.ts';
import { ipOf, isPresentedBy } from './certificates.ts';
import { adoptCluster, specOf, type TestCluster } from './cluster.ts';
import { createExample } from './coreos/examples.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { etcdCluster, openStage } from './stage.ts';
import { containerOf } from './watched.ts';

/** Certificates of etcd, on real servers, while a client writes. The explorer enables, disables and renews those that Quorate issues. */

const seen = await openStage();
const { stage, watched } = seen;

/** The flags that show whether this member requires client TLS, and whether it accepts plaintext peers. */
const flagsOf = (pod: KubeObject): string =>
  (pod['spec'] as { containers: { command: string[] }[] }).containers[0]?.command.join(' ') ?? '';
const speaksTls = (pod: KubeObject): boolean => flagsOf(pod).includes('--listen-client-urls=https:');
const speaksNothingElse = (pod: KubeObject): boolean =>
  speaksTls(pod) && !/--listen-peer-urls=\S*http:/.test(flagsOf(pod));

/** A client that uses each member's current TLS mode, once it has the certificates. */
function connectorFor(name: string, known: Partial<ClientTls>): Connect {
  return (endpoint, options) => {
    const pod = watched.pods(name).find((each) => `${ipOf(each)}:2379` === endpoint);
    if (!pod || !speaksTls(pod)) return connectEtcd(endpoint, options);
    const host = `${pod.metadata.name}.${name}.${stage.namespace}.svc`;
    return connectEtcd(endpoint, {
      ...options,
      tls: { authority: '', certificate: '', key: '', ...known, name: host },
    });
  };
}

const secret = async (name: string) => entriesOf(await stage.get('secret', name));

const patch = (name: string, spec: object) =>
  stage.kubectl('patch', 'etcd', name, '--type=merge', '-p', JSON.stringify({ spec }));

const runsOf = (cluster: TestCluster) => cluster.pods().map(containerOf);

describe('etcd certificates', { concurrency: 2 }, () => {
  describe('issued by Quorate', { concurrency: 1 }, () => {
    const known: Partial<ClientTls> = {};
    const options = { claims: true, connect: connectorFor('own', known) };
    const cluster = adoptCluster(seen, { after }, 'own', options);
    const phase = sequentialPhases();

    phase('it is created', async () => {
      await stage.apply(etcdCluster('own', { ...specOf(options), tls: {} }));
      Object.assign(
        known,
        await until('there is a certificate', async () => {
          const { 'ca.crt': authority, 'tls.crt': certificate, 'tls.key': key } = await secret('own-tls');
          return authority && certificate && key ? { authority, certificate, key } : undefined;
        }),
      );
      await cluster.settled(3);
      assert.ok(cluster.pods().every(speaksNothingElse));
    });

    phase('etcdctl in a pod uses the right certificate by default', async () => {
      await stage.kubectl('exec', 'own-1', '--', 'etcdctl', 'put', 'greeting', 'hello');
      const service = '--endpoints=https://own-client:2379';
      assert.match(
        await stage.kubectl('exec', 'own-2', '--', 'etcdctl', service, 'get', 'greeting'),
        /hello/,
      );
    });

    phase('a client with another CA or without TLS cannot connect', async () => {
      const [pod] = cluster.pods();
      assert.ok(pod);
      const other = await createCa('somebody else', yearFrom(new Date()));
      const endpoint = `${ipOf(pod)}:2379`;
      const wrong = { ...known, authority: other.certificate };
      for (const client of [connectorFor('own', wrong)(endpoint, {}), connectEtcd(endpoint)]) {
        await assert.rejects(client.status(), { code: 'ETCD_UNREACHABLE' });
        client.close();
      }
      await cluster.finish();
    });
  });

  describe('issued by cert-manager', { concurrency: 1 }, () => {
    const known: Partial<ClientTls> = {};
    const cluster = adoptCluster(seen, { after }, 'accounts', { connect: connectorFor('accounts', known) });
    const certManager = certManagerOn(stage);
    const ours = createCa('ours', yearFrom(new Date()));
    const issue = async () => {
      const issued = await certManager.issue('accounts-tls', await ours);
      const { 'ca.crt': authority, 'tls.crt': certificate, 'tls.key': key } = issued;
      Object.assign(known, { authority, certificate, key });
    };
    const phase = sequentialPhases();
    after(certManager.remove);

    phase('it reports why issuance fails, and bootstraps once there is a certificate', async () => {
      const page = await readFile('docs/operations/tls.md', 'utf8');
      const [, example = ''] = /^```yaml\n([\s\S]*?)^```$/m.exec(page) ?? [];
      await stage.apply(parse(example));
      await cluster.says('Blocked', 'CertificateMissing', /cert-manager is not installed/);
      await certManager.install();
      await certManager.fail('accounts-tls', 'Referenced "ClusterIssuer" not found');
      await cluster.says(
        'Blocked',
        'CertificateMissing',
        /ClusterIssuer our-issuer .* "ClusterIssuer" not found/,
      );
      await issue();
      await cluster.settled(3);
      assert.ok(cluster.pods().every(speaksNothingElse));
    });

    phase('a renewed certificate reaches all members without a restart', async () => {
      const runs = runsOf(cluster);
      await issue();
      const { serialNumber } = new X509Certificate(known.certificate ?? '');
      const isShown = () => isPresentedBy(cluster.pods(), 2379, serialNumber);
      await cluster.until('all members show it', isShown, 240_000);
      assert.deepEqual(runsOf(cluster), runs);
    });

    phase('no certificate is requested once TLS is disabled: no write is lost', async () => {
      await patch('accounts', { tls: null, allowUnencrypted: true });
      await cluster.until('it is not', async () => !(await certManager.find('accounts-tls')), 480_000);
      await cluster.settled(3);
      assert.ok(!cluster.pods().some(speaksTls));
      await cluster.finish();
    });
  });

  describe('user-provided, as for the coreos etcd-operator', { concurrency: 1 }, () => {
    const known: Partial<ClientTls> = {};
    const cluster = adoptCluster(seen, { after }, 'example', { connect: connectorFor('example', known) });
    const theirs = createCa('somebody', yearFrom(new Date()));
    const phase = sequentialPhases();

    phase('its example bootstraps once the Secrets exist', async () => {
      await createExample(stage, 'tls-cluster');
      // The example names no version, and no image of the default is available.
      await patch('example', { version: olderVersion });
      await cluster.says('Blocked', 'CertificateMissing', /etcd-client-tls.*the Secret is missing/);
      const { namespace } = stage;
      const authority = await theirs;
      // etcd does a reverse DNS lookup for a peer with a wildcard certificate. A small test cluster may not support
      // that.
      const each =
        stage.bench.kubernetes === 'real'
          ? [1, 2, 3, 4, 5, 6, 7, 8].map((number) => `example-${number}`)
          : ['*'];
      const members = each.flatMap((name) => [
        `${name}.example.${namespace}.svc`,
        `${name}.example.${namespace}.svc.cluster.local`,
      ]);
      const named: [secret: string, file: string, names: string[]][] = [
        ['etcd-peer-tls', 'peer', members],
        ['etcd-server-tls', 'server', [...members, `example-client.${namespace}.svc`, 'localhost']],
        ['etcd-client-tls', 'etcd-client', ['quorate']],
      ];
      for (const [name, file, names] of named) {
        const { certificate, key } = await authority.issue({
          commonName: file,
          usages: ['server', 'client'],
          names,
        });
        Object.assign(known, { authority: authority.certificate, certificate, key });
        const data = dataOf({
          [`${file}.crt`]: certificate,
          [`${file}.key`]: key,
          [`${file}-ca.crt`]: authority.certificate,
        });
        await stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, data });
      }
      await cluster.settled(3);
      assert.ok(cluster.pods().every(speaksNothingElse));
    });

    phase('a client without a certificate is rejected', async () => {
      const [pod] = cluster.pods();
      const { authority = '' } = known;
      const { certificate, key } = await (await createCa('else', yearFrom(new Date()))).issue({
        commonName: 'else',
        usages: ['client'],
        names: ['else'],
      });
      const client = connectorFor('example', { authority, certificate, key })(
        `${ipOf(pod as KubeObject)}:2379`,
        {},
      );
      await assert.rejects(client.status(), { code: 'ETCD_UNREACHABLE' });
      client.close();
    });

    phase('an unrenewed certificate is reported two weeks before it expires', async () => {
      const dayMs = 24 * 3_600_000;
      const endsIn = async (days: number) => {
        const { certificate, key } = await (await theirs).issue(
          { commonName: 'etcd-client', usages: ['client'], names: ['quorate'] },
          { notBefore: new Date(Date.now() - 90 * dayMs), notAfter: new Date(Date.now() + days * dayMs) },
        );
        const data = dataOf({ 'etcd-client.crt': certificate, 'etcd-client.key': key });
        await stage.kubectl(
          'patch',
          'secret',
          'etcd-client-tls',
          '--type=merge',
          '-p',
          JSON.stringify({ data }),
        );
        await stage.kubectl('annotate', 'etcd', 'example', `example.com/look=${days}`, '--overwrite');
      };
      await endsIn(13);
      await cluster.says('Degraded', 'CertificateExpiring', /etcd-client-tls: its certificate expires on/);
      await endsIn(15);
      await cluster.healed(3);
    });

    phase('a pod is lost, and its member is replaced', async () => {
      await stage.kubectl('delete', 'pod', 'example-1', '--wait=false');
      await cluster.until('another member has come', () =>
        cluster.pods().some(({ metadata }) => metadata.name === 'example-4'),
      );
      await cluster.settled(3);
      await cluster.finish();
    });
  });
});
