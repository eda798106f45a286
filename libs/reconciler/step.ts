import type { Step, StepAction, StepOutcome } from './contract.ts';

/** Ties a step's name to the arguments of its action. A planner imports only the table's type, so it stays pure. */

/** For `satisfies`. As a return type it would erase the names and their arguments. */
export type ActionTable = Record<string, StepAction<never>>;

/** `never` for an action that takes `any`, so that it cannot be planned unchecked. */
export type ArgsOf<Action> = [Action] extends [StepAction<infer Args>]
  ? 0 extends 1 & Args
    ? never
    : Args
  : never;

export type StepBuilder<Actions> = <Name extends keyof Actions & string>(
  name: Name,
  fields: Omit<Step, 'step' | 'args'> & { args: ArgsOf<Actions[Name]> },
) => Step;

/** The builder for one table of actions. `declareSteps` also says what each of them does. */
export const stepBuilder =
  <Actions>(): StepBuilder<Actions> =>
  (name, fields) => ({ step: name, ...fields });

/** What a type of step does to the member that is its `subject`. The gate judges each step that has one. */
export type Effect =
  /** The member is down for a while, and keeps its data. */
  | 'stops'
  | 'dropsData'
  /** The member's replica set changes the leader, while that is up. */
  | 'switchesOver'
  /** The member's replica set gives up the leader as lost. */
  | 'failsOver';

export interface StepDeclaration {
  effect: Effect | 'none';
  /** Whether it is the one disruptive step that a plan may have, see `Step.disruptive`. With `asPlanned`, each plan says so. */
  disrupts: 'always' | 'never' | 'asPlanned';
  /**
   * What the summary of a plan must say of it. `restartsServer`: inside its container. `isFinal`: no later edit takes it back.
   * `interruptsClients`: those of the Service that is its subject.
   */
  consequence?: 'restartsServer' | 'movesData' | 'deletesData' | 'isFinal' | 'interruptsClients';
  /** One sentence for a person, in the database's own words. The reference of Events lists it. */
  does: string;
}

export type StepDeclarations = Record<string, StepDeclaration>;

type FieldsOf<Action, Declaration> = Omit<Step, 'step' | 'args' | 'disruptive'> & {
  args: ArgsOf<Action>;
} & (Declaration extends { disrupts: 'asPlanned' } ? Pick<Step, 'disruptive'> : unknown);

export interface DeclaredSteps<Actions, Declared> {
  <Name extends keyof Actions & keyof Declared & string>(
    name: Name,
    fields: FieldsOf<Actions[Name], Declared[Name]>,
  ): Step;
  declarations: StepDeclarations;
}

/**
 * Declares the steps of one table of actions, and returns their builder. An action without a declaration does not compile, unless
 * it is among `Inherited`, which are declared elsewhere.
 *
 * The declarations are in a file of their own beside the actions. A planner needs them, and may import no code that does I/O.
 */
export const declareSteps =
  <Actions, Inherited extends string = never>() =>
  <
    const Declared extends Record<Exclude<keyof Actions & string, Inherited>, StepDeclaration> &
      Record<Exclude<keyof Declared, keyof Actions>, never>,
  >(
    declared: Declared,
  ): DeclaredSteps<Actions, Declared> => {
    const declarations = declared as unknown as StepDeclarations;
    const build = (name: string, fields: object): Step =>
      ({
        step: name,
        ...fields,
        ...(declarations[name]?.disrupts === 'always' && { disruptive: true }),
      }) as Step;
    return Object.assign(build, { declarations });
  };

/** The arguments are annotations for the resource. `null` removes one. */
export type Annotate = StepAction<Record<string, string | null>>;

/** The steps that a reconcile takes for any engine. */
export const reconcilerStep = declareSteps<{ acceptSpec: Annotate; handOver: Annotate }>()({
  acceptSpec: { effect: 'none', disrupts: 'never', does: 'Puts an approved edit in force.' },
  handOver: { effect: 'none', disrupts: 'never', does: 'Moves a resource to another Quorate release.' },
});

export const done: StepOutcome = { outcome: 'done' };

/** The step's precondition no longer holds. */
export const moved = (detail: string): StepOutcome => ({ outcome: 'moved', detail });
