import assert from 'node:assert/strict';
import { z } from 'zod';
import { isDeleting, restartsOf } from '../../e2e/look.ts';
import type { Scene } from '../run/scene.ts';
import { check } from '../vocabulary.ts';

/** No member pod was deleted and no member restarted. */
export const membersUntouched = check(z.strictObject({}), (scene) => () => assertUntouchedSoFar(scene));

export function assertUntouchedSoFar({ subjects, watched }: Scene): void {
  for (const name of subjects.keys()) {
    for (const pod of watched.past(name)) {
      assert.ok(!isDeleting(pod), `${pod.kind} ${pod.metadata.name} was deleted`);
      if (pod.kind === 'Pod') assert.equal(restartsOf(pod), 0, `${pod.metadata.name} was started again`);
    }
  }
}
