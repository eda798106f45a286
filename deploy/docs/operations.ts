import { obstacles, table as verdicts, workClasses } from '../../libs/members/precedence/table.ts';
import { code, page, table } from './markdown.ts';

/** docs/reference/operations.md. */
export const operationsMarkdown = (): string =>
  page(
    'libs/members/precedence/table.ts',
    'What waits for what',
    'This page shows which work on a cluster runs, waits or is refused while something else is in progress. All work has one of the classes below, which are listed with the most urgent first. `status.operations` lists the work in progress, and the work that waits. See [reconciliation](../concepts/reconciliation.md#the-arbiter).',
    table(
      ['Class', 'For example'],
      Object.entries(workClasses).map(([name, examples]) => [code(name), examples]),
    ),
    '## While something else is in force',
    table(
      ['Work', ...Object.values(obstacles)],
      Object.entries(verdicts).map(([work, row]) => [code(work), ...row]),
    ),
    'Each row is a class of work, and each column is a state of the cluster. The last five rows are single requests that do not follow the row of their class. Quorate reports the cause of a refusal at once, and never runs a refused request later. Even where `replace` runs, a member is replaced only if the other members hold all its data.',
    'Other work waits for a repair only while that repair has a step to run. While the repair is merely waiting for a member, safe changes continue, such as removing that member in a scale-in.',
    'With [approval](../operations/plan-and-approval.md), an edit of the spec waits until it is approved. All work on the accepted spec goes on.',
  );
