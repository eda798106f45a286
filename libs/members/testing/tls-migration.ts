import assert from 'node:assert/strict';
import { resourceTypes } from '../../kube/object.ts';
import { entriesOf } from '../auth/password.ts';
import { modeOf, onlyTls } from '../tls/modes.ts';
import type { scenarioWith } from './scenario.ts';

/** So long applications have at least, in milliseconds. */
const minMs = 100_000;

/** Enables and disables TLS. No member may reject a client that follows the previous binding Secret. */
export async function assertInTime(story: ReturnType<typeof scenarioWith>): Promise<void> {
  const isToldTls = () => 'ca.crt' in entriesOf(story.secret('example-app'));
  for (const isTls of [true, false]) {
    let toldAtMs = Number.POSITIVE_INFINITY;
    const last = isTls ? onlyTls : 0;
    story.edit({ tls: isTls ? {} : undefined });
    await story.until(`all members are in TLS mode ${last}`, () => {
      if (isToldTls() === isTls) toldAtMs = Math.min(toldAtMs, story.nowMs());
      const modes = story.tls().map(modeOf);
      const isLast = modes.includes(last);
      if (isLast) assert.ok(story.nowMs() - toldAtMs >= minMs, `${modes.join()} before applications know`);
      return modes.length > 0 && modes.every((mode) => mode === last);
    });
    await story.settle();
  }
}

/**
 * A TLS-only cluster loses all pods while its Secret is new, and is then deleted and applied again. No member may
 * accept plaintext meanwhile.
 */
export async function assertReturnsWithTls(story: ReturnType<typeof scenarioWith>): Promise<void> {
  const { length: members } = story.pods();
  const returns = () =>
    story.until('it is healthy again', ({ reason }) => {
      const modes = story.tls().map(modeOf);
      assert.deepEqual(
        modes.filter((mode) => mode !== onlyTls),
        [],
      );
      return modes.length === members && reason === 'Healthy';
    });
  for (const pod of story.pods()) story.node.kube.remove(resourceTypes.pod, pod);
  await returns();
  await story.undo();
  await returns();
}
