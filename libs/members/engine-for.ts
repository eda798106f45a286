import { z } from 'zod';
import type { Answer, ObserveContext, StepAction } from '../reconciler/contract.ts';
import type { Passwords } from './auth/password.ts';
import { type Connect, type Connection, type MemberClient, memberClient } from './client/member-client.ts';
import { type DefinedEngine, defineEngine } from './define-engine.ts';
import type { Facts } from './facts/facts.ts';
import type { MembersPlanner } from './planner.ts';
import type { Rules } from './rules.ts';
import { anyProgram } from './simulator/any-program.ts';
import type { Process } from './simulator/node.ts';

export type { Connect, Connection };

/** @deprecated Use `EngineDefinition` from `quorate/sdk`. */
export interface Reach<Value, Client extends Connection<Value> = Connection<Value>> {
  connect: Connect<Client>;
  hasPassword?: true;
  hasTls?: true;
  likeness?(process: Process, running: Process[]): Client;
  observeMore?(
    facts: Facts<Answer<Value>>,
    context: ObserveContext,
    connect: Connect<Client>,
  ): Promise<object>;
  steps?(
    connect: Connect<Client>,
    passwordsOf: (ip: string) => Passwords | undefined,
  ): Record<string, StepAction>;
}

/** @deprecated Use `defineEngine` from `quorate/sdk`. */
export const engineFor = <Spec, Value, Client extends Connection<Value>>(
  planner: MembersPlanner<Spec, Answer<Value>>,
  rules: Rules<Spec, Answer<Value>>,
  reach?: Reach<Value, Client>,
): DefinedEngine<Spec, Facts<Answer<Value>>, Connect<Client>> =>
  defineEngine({
    planner,
    // These engines predate `Rules.state`, so whatever they record is kept.
    rules: { state: z.looseObject({}), ...rules },
    client: reach && (memberClient(reach.connect) as MemberClient<Connect<Client>, Answer<Value>>),
    credentials: reach?.hasPassword ? 'password' : reach?.hasTls && 'tls',
    async observe(context, { observeMembers, connect }) {
      const facts = await observeMembers();
      return { ...facts, ...(await reach?.observeMore?.(facts, context, connect)) };
    },
    steps: (connect, passwordsOf) => reach?.steps?.(connect, passwordsOf) ?? {},
    simulator: () => anyProgram<Value, Client>(reach?.likeness),
  });
