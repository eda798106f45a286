import { Argument, type Command, type Option } from 'commander';
import { databases } from '../../../libs/engines/index.ts';
import { engineNames } from '../../../libs/engines/names.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { contextNames } from '../../../libs/kube/kubeconfig.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { commandFirst } from '../kubectl-flags.ts';
import { namespaceFrom } from '../records/arguments.ts';
import { chooseKubeconfig } from '../remote/connect.ts';
import { findEndpoints } from '../remote/endpoints.ts';

/** Each asks `quorate __complete WORD…`, whose last line is a directive as kubectl reads it. Without candidates the shell offers files. */
const scripts: Record<string, string> = {
  bash: `_quorate() { mapfile -t COMPREPLY < <(quorate __complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null | sed '$d'); }
complete -o default -F _quorate quorate`,
  zsh: `_quorate() { compadd -- \${(f)"$(quorate __complete "\${(@)words[2,CURRENT]}" 2>/dev/null | sed '$d')"} || _files; }
compdef _quorate quorate`,
  fish: `complete -c quorate -a '(quorate __complete (commandline -opc)[2..] (commandline -ct | string collect -a) 2>/dev/null | sed \\$d)'`,
};

const help = `
"kubectl quorate" needs no script: kubectl 1.26 or later completes it.

Example:
  source <(quorate completion bash)`;

export function addCompletion(program: Command): void {
  program
    .command('completion')
    .description('print the shell completion script')
    .addArgument(new Argument('<shell>').choices(Object.keys(scripts)))
    .addHelpText('after', help)
    .action((shell: string) => console.log(scripts[shell]));
}

/** The answer to `__complete`. The last word is the one being typed. */
export async function completionLines(program: Command, words: string[]): Promise<string[]> {
  const typed = words.at(-1) ?? '';
  // Completion must also work while the API server is unreachable.
  const all = await candidates(program, commandFirst(words.slice(0, -1)), typed).catch(() => []);
  const found = all.filter((each) => each.startsWith(typed));
  const [withFiles, withoutFiles] = [':0', ':4'];
  return [...new Set(found), found.length === 0 ? withFiles : withoutFiles];
}

async function candidates(program: Command, before: string[], typed: string): Promise<readonly string[]> {
  const command = program.commands.find((each) => each.name() === before[0]);
  if (!command) return program.commands.map((each) => each.name());
  if (typed.startsWith('-')) return [...command.options.flatMap(({ long }) => long ?? []), '--help'];
  const given = (...flags: string[]) => before.find((_, index) => flags.includes(before[index - 1] ?? ''));
  const option = command.options.find(({ short, long }) => [short, long].includes(before.at(-1)));
  const [argument] = command.registeredArguments;
  const wanted: Option | Argument | undefined = option && !option.isBoolean() ? option : argument;
  if (wanted?.argChoices) return wanted.argChoices;
  const what = wanted?.name() ?? '';
  if (what === 'engine') return engineNames;
  if (!['context', 'namespace', 'key', 'delete'].includes(what)) return [];
  const [kubeconfig, context, dir = '.quorate'] = [given('--kubeconfig'), given('--context'), given('--dir')];
  await chooseKubeconfig({ dir, ...(kubeconfig && { kubeconfig }), ...(context && { context }) });
  if (what === 'context') return contextNames();
  const { kube: id, kubeconfigPath } = await findEndpoints(dir);
  const kube = connectKube({ id, kubeconfigPath });
  const signal = AbortSignal.timeout(2000);
  const namespace = namespaceFrom(given('-n', '--namespace'));
  const lists =
    what === 'namespace'
      ? [kube.list(resourceTypes.namespace, { signal })]
      : databases.map(({ resource }) => kube.list(resourceTypeOf(resource), { namespace, signal }));
  return (await Promise.allSettled(lists)).flatMap((list) =>
    list.status === 'fulfilled' ? list.value.items.map(({ metadata }) => metadata.name) : [],
  );
}
