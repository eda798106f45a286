import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { test } from 'node:test';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { bindingSecretName } from '../../members/auth/binding.ts';
import { entriesOf } from '../../members/auth/password.ts';
import { ownCertificate, parseMemberTls, tlsAnnotation } from '../../members/tls/certificates.ts';
import { modeOf, onlyTls } from '../../members/tls/modes.ts';
import type { Connect } from './client/client.ts';
import { storyOf } from './testing/scenario.ts';

type Story = Awaited<ReturnType<typeof storyOf>>;

const tlsOf = ({ metadata }: KubeObject) => parseMemberTls(metadata.annotations?.[tlsAnnotation]);

const modesIn = (story: Story): number[] => story.pods().map((pod) => modeOf(tlsOf(pod)));

/** Whether applications are told to come with TLS. */
function isTold({ node }: Story): boolean {
  const isIt = ({ metadata }: KubeObject) => metadata.name === bindingSecretName('example');
  const { uri = '' } = entriesOf(node.kube.kept(resourceTypes.secret).find(isIt));
  return /^rediss:.*:6380$/.test(uri);
}

/** Time passes until this is so. Answers how long that took, in milliseconds. */
async function until(story: Story, isSo: () => boolean): Promise<number> {
  const beganMs = story.node.nowMs();
  for (let count = 0; !isSo(); count++) {
    assert.ok(count < 300, 'it never is');
    for (let ticks = 0; ticks < 4; ticks++) story.node.tick();
    await story.live(1);
  }
  return story.node.nowMs() - beganMs;
}

for (const [kind, shards] of Object.entries({ 'a Redis Cluster': 3, 'one primary': 1 }))
  test(`${kind} turns to TLS and back, and closes no port before applications can know of the other`, async () => {
    const story = await storyOf({ shards });
    await story.edit({ tls: {} });
    await until(story, () => isTold(story));
    assert.ok(
      modesIn(story).every((mode) => mode === 2),
      'all take both kinds of clients',
    );
    assert.ok((await until(story, () => modesIn(story).includes(onlyTls))) >= 100_000);
    await story.settle();
    assert.ok(modesIn(story).every((mode) => mode === onlyTls));
    await story.edit({ tls: undefined });
    await until(story, () => !isTold(story));
    assert.ok(
      modesIn(story).every((mode) => mode === 2),
      'all take both kinds of clients',
    );
    assert.ok((await until(story, () => modesIn(story).includes(1))) >= 100_000);
    await story.settle();
    assert.ok(modesIn(story).every((mode) => mode === 0));
    assert.deepEqual(story.likeness.violations(), []);
  });

test('applications have their time from when they are told, and not from when members have turned', async () => {
  let isRefused = false;
  const story = await storyOf(
    { shards: 1 },
    { refuses: ({ step }) => (isRefused && step === 'applyBinding' ? 'no rights' : undefined) },
  );
  isRefused = true;
  await story.edit({ tls: {} });
  await until(story, () => modesIn(story).every((mode) => mode === 2));
  const turnedMs = story.node.nowMs();
  await until(story, () => story.node.nowMs() - turnedMs > 200_000);
  isRefused = false;
  await until(story, () => isTold(story));
  assert.ok((await until(story, () => modesIn(story).includes(onlyTls))) >= 100_000);
});

test('a node that has missed the turn is told of it, though nobody reaches it', async () => {
  const story = await storyOf({ tls: {} });
  const [process] = story.node.running();
  assert.ok(process);
  const node = story.likeness.connect(process.ip, { timeoutMs: 0, signal: new AbortController().signal });
  await node.secure(false);
  assert.equal((await story.live(1)).reason, 'TlsTurning');
  assert.equal((await node.look()).isSecure, true);
  await story.settle();
});

for (const [kind, shards] of Object.entries({ 'a Redis Cluster': 3, 'one primary': 1 }))
  test(`${kind}: a certificate that is lost is made again, and members read it when their pods have it`, async () => {
    const shown = new Map<string, number>();
    let inPodsMs: number | undefined;
    const speaking =
      (connect: Connect): Connect =>
      (ip, options) => {
        const node = connect(ip, options);
        return {
          ...node,
          look: async () => ({
            ...(await node.look()),
            ...(shown.has(ip) && { certificateFromMs: shown.get(ip) ?? 0 }),
          }),
          async configure(settings) {
            if (settings.has('tls-cert-file') && inPodsMs !== undefined) shown.set(ip, inPodsMs);
          },
        };
      };
    const story = await storyOf({ shards, tls: {} }, { speaking });
    const { kube, running } = story.node;
    const isIt = ({ metadata }: KubeObject) => metadata.name === ownCertificate('example').secret;
    const secret = () => kube.kept(resourceTypes.secret).find(isIt);
    const issuedMs = () => Date.parse(new X509Certificate(entriesOf(secret())['tls.crt'] ?? '').validFrom);
    const noted = () => [...new Set(story.pods().map((pod) => tlsOf(pod)?.fromMs))];
    const uids = () => story.pods().map(({ metadata }) => metadata.uid);
    const [beforeMs, pods, lost] = [issuedMs(), uids(), secret()];
    assert.ok(lost);
    for (const { ip } of running()) shown.set(ip, beforeMs);
    await story.live(10);
    kube.remove(resourceTypes.secret, lost);
    const { steps } = await story.live(20);
    assert.deepEqual(
      steps.map(({ step }) => step),
      pods.map(() => 'readCertificate'),
    );
    assert.deepEqual(noted(), [beforeMs], 'their pods do not have the files yet');
    inPodsMs = issuedMs();
    await story.settle();
    assert.notEqual(inPodsMs, beforeMs);
    assert.deepEqual(noted(), [inPodsMs]);
    assert.deepEqual(uids(), pods);
    assert.deepEqual(story.likeness.violations(), []);
  });
