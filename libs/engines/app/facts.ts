import type { Answer } from '../../reconciler/contract.ts';

/** How a command in a member has ended, with the last line that it printed. */
export interface Reply {
  exitCode: number;
  words: string;
}

/** What a member has said to the questions that its spec has for it; absent where it was not asked. */
export interface AppSaid {
  role?: Answer<Reply>;
  leave?: Answer<Reply>;
}
