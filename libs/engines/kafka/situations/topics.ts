import type { Situation } from '../../../members/world.ts';
import type { World } from '../overview.ts';
import type { ChangeTopics } from '../steps.ts';
import { topicsChange } from '../topics.ts';

/** Topics of the spec that are missing, or are not as it has them. */
export const topicsChanged: Situation<World> = {
  reason: 'TopicsChanged',
  decide({ overview, spec, facts: { topics } }) {
    const change = overview && topics?.ok ? topicsChange(spec.topics ?? [], topics.value) : undefined;
    if (!overview || !change) return undefined;
    const { why, ...told } = change;
    const args: ChangeTopics = { ...overview.place, ...told };
    return { message: why, steps: [{ step: 'changeTopics', why, args }], requeueAfterMs: 5000 };
  },
};
