import type { Command } from 'commander';
import { databases } from '../../../libs/engines/index.ts';
import { engineNames } from '../../../libs/engines/names.ts';
import { nameProblem } from '../../../libs/members/names.ts';
import { templateOf } from '../show/template.ts';

const help = `
Examples:
  quorate new ${engineNames[2]} shop > shop.yaml
  quorate new ${engineNames[1]} cache --preset small | kubectl apply -f -`;

export function addNew(program: Command): void {
  program
    .command('new')
    .description('print a starter manifest with every field explained')
    .argument('<engine>', `the database: ${engineNames.join(', ')}`)
    .argument('[name]', 'the name of the cluster', 'example')
    .option('--preset <name>', 'use the values of this Preset')
    .addHelpText('after', help)
    .action((engine: string, name: string, { preset }: { preset?: string }, command: Command) => {
      const database = databases.find((each) => each.name === engine);
      if (!database) return command.error(`error: there is no database "${engine}"`);
      const problem = nameProblem(name);
      if (problem !== undefined) return command.error(`error: ${problem}`);
      process.stdout.write(templateOf(database, name, preset));
    });
}
