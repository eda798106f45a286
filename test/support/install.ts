import type { Servers } from '../../libs/reconciler/local-programs.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { programsNeeded, programVariables } from '../../services/cli/toolchain/programs.ts';

/** Installs what the sandbox and these servers need. Returns the variables by which tests find the programs. */
export async function installForTests(servers: Servers[]): Promise<Record<string, string>> {
  const needed = programsNeeded({ kube: false, nats: false, redis: false });
  return programVariables(await ensurePrograms(needed, console.log, { servers }));
}
