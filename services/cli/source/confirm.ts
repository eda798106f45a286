import type { Command } from 'commander';
import { ask, confirm } from '../show/confirm.ts';

export interface ConfirmOptions {
  yes?: true;
  confirm?: string;
}

/** A loss is confirmed by the cluster's name, and `--yes` does not count for it. */
export async function isConfirmed(
  command: Command,
  question: string,
  lossOn: string | undefined,
): Promise<boolean> {
  const { yes, confirm: named } = command.opts<ConfirmOptions>();
  if (lossOn !== undefined)
    return (
      (named ?? (await ask('Type the name of the cluster to continue:', process.stdin, process.stderr))) ===
      lossOn
    );
  if (!yes && !process.stdin.isTTY)
    command.error('error: no terminal for the confirmation prompt; use --yes');
  return yes ?? confirm(question, process.stdin, process.stderr);
}
