import type { Situation, World } from '../../../members/index.ts';
import type { Step } from '../../../reconciler/contract.ts';
import type { RedisSaid } from '../facts.ts';
import type { RedisSpec } from '../resource.ts';

/** Somebody has changed the user `default`, with which clients, replicas and all other steps log in. Quorate's own user puts it back. */
export const accountChanged: Situation<World<RedisSpec, RedisSaid>> = {
  reason: 'AccountChanged',
  decide({ pods, facts }) {
    const steps = pods.flatMap(({ name, ip }): Step[] => {
      const said = facts.members[name];
      if (!said?.ok || !said.value.refusesDefault) return [];
      const why = `${name}: the user default gets its rights and the password of the Secret back`;
      return [{ step: 'restoreAccount', subject: name, why, args: { ip } }];
    });
    return steps[0] && { message: steps[0].why, steps, requeueAfterMs: 200 };
  },
};
