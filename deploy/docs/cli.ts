import type { Command } from 'commander';
import { createProgram } from '../../services/cli/program.ts';
import { code, page, table } from './markdown.ts';

/** docs/reference/cli.md: the help of every command. */
export function cliMarkdown(): string {
  const { commands } = createProgram();
  return page(
    'the commands in services/cli',
    'CLI',
    '`quorate` and `kubectl quorate` are the same program. See [Install the CLI](../operations/install.md#install-the-cli). The exit code is 0 on success, 1 on an error and 2 on wrong usage, unless a command says otherwise.',
    table(
      ['Command', 'Purpose'],
      commands.map((each) => [`[${code(each.name())}](#quorate-${each.name()})`, each.description()]),
    ),
    ...commands.flatMap((each) => [`## quorate ${each.name()}`, `\`\`\`text\n${helpOf(each)}\n\`\`\``]),
  );
}

/** `helpInformation` would omit the examples. The width is fixed, so that the page does not depend on the terminal. */
function helpOf(command: Command): string {
  let help = '';
  command.configureOutput({
    writeOut: (text) => {
      help += text;
    },
    getOutHelpWidth: () => 120,
    getOutHasColors: () => false,
  });
  command.outputHelp();
  return help.trim();
}
