import { z } from 'zod';
import { assertUntouchedSoFar } from '../checks/members-untouched.ts';
import { action } from '../vocabulary.ts';

/** Runs the check `membersUntouched` now instead of at the end of the case. */
export const untouched = action(z.strictObject({}), async (scene) => assertUntouchedSoFar(scene));
