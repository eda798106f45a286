import type { Command } from 'commander';
import { stringify } from 'yaml';
import { engineOf } from '../../../libs/engines/index.ts';
import { crdOf } from '../../../libs/kube/crd.ts';
import { definitionsOf } from '../../../libs/reconciler/definitions.ts';

export function addCrd(program: Command): void {
  program
    .command('crd')
    .description('print the CustomResourceDefinition of an engine, e.g. of one in QUORATE_ENGINES')
    .argument('<engine>', 'its name')
    .action((name: string, _options: object, command: Command) => {
      const engine = engineOf(name);
      if (!engine) return command.error(`error: there is no engine "${name}"`);
      const documents = definitionsOf([engine]).map((definition) => stringify(crdOf(definition)));
      process.stdout.write(documents.join('---\n'));
    });
}
