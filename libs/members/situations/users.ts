import type { Step } from '../../reconciler/contract.ts';
import type { ArgsOf } from '../../reconciler/step.ts';
import { type AccessChange, type AccessFact, accessChange } from '../auth/users.ts';
import { sharedStep } from '../steps/builder.ts';
import type { Decided, Situation, World } from '../world.ts';

/** The primary, the users last applied to it, and how a step connects to it. */
interface Leader<Action> {
  name: string;
  access: AccessFact;
  place: Omit<ArgsOf<Action>, keyof AccessChange>;
}

/** Of many users, a reconcile reads only some Secrets. */
function unread({ template, facts }: World, present: AccessFact): Decided | undefined {
  const read = facts.users?.ok ? facts.users.value : undefined;
  const missing =
    read &&
    template.users?.filter(
      ({ name, origin }) => !origin && !Object.hasOwn(present.users, name) && !Object.hasOwn(read, name),
    );
  return missing?.length
    ? { message: `${missing.length} users are not created yet`, requeueAfterMs: 1000 }
    : undefined;
}

/** For `Operation.access`. */
export const accessAt =
  <Where>(leaderOf: (world: Where) => { access: AccessFact } | undefined) =>
  (world: Where): AccessFact[] =>
    [leaderOf(world)?.access ?? []].flat();

type LeaderOf<Where, Actions extends { changeAccess: unknown }> = (
  world: Where,
) => Leader<Actions['changeAccess']> | undefined;

const stepFor = (
  { name, place }: Leader<unknown>,
  { why, ...change }: AccessChange & { why: string },
): Step => sharedStep('changeAccess', { subject: name, why, args: { ...place, ...change } });

/** Users and databases are changed on the primary, and reach the other members by replication. */
export const usersUpdated = <Where extends World, Actions extends { changeAccess: unknown }>(
  leaderOf: LeaderOf<Where, Actions>,
): Situation<Where> => ({
  reason: 'UsersChanged',
  decide(world) {
    const leader = leaderOf(world);
    const change = leader && accessChange(world, leader.access);
    if (!change) return leader && unread(world, leader.access);
    return { message: change.why, steps: [stepFor(leader, change)] };
  },
});

/** For `Operation.withdrawals`. `leaderOf` must be `undefined` while the primary takes no writes. */
export const withdrawalsAt =
  <Where extends World, Actions extends { changeAccess: unknown }>(leaderOf: LeaderOf<Where, Actions>) =>
  (world: Where): Step[] => {
    const leader = leaderOf(world);
    const change = leader && accessChange(world, leader.access, { isWithdrawalOnly: true });
    return change ? [{ ...stepFor(leader, change), independent: true }] : [];
  };
