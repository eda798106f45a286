import type { Engine } from '../../reconciler/contract.ts';
import { defaultsAnnotation, isUnstated } from './complete.ts';
import { completionOf } from './completion.ts';
import { afterDefaults } from './plan.ts';

/** Wraps an engine so that its planner sees only complete specs. */
export function withDefaults(database: Engine): Engine {
  const { protections = [] } = database.resource;
  return {
    ...afterDefaults(database),
    complete: (context) => completionOf(database, context),
    async observe(context) {
      const facts = await database.observe(context);
      const { resource } = context;
      // While a spec waits for its Preset, it is not complete.
      if (resource?.metadata.annotations?.[defaultsAnnotation] === undefined) return facts;
      const unstated = protections.filter((each) => isUnstated(each, Object(resource['spec'])));
      return unstated.length > 0
        ? { ...(facts as object), unstated: unstated.map(({ name }) => name) }
        : facts;
    },
  };
}
