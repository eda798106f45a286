import type { Servers } from './local-programs.ts';

/** What `quorate up --example` brings up of an engine, for somebody who sees it for the first time. */
export interface Example {
  /** In deploy/examples. */
  file: string;
  /** Values for those fields of the spec that have no default, for `quorate new`. */
  required?: Record<string, unknown>;
  /** What it runs. */
  servers: Servers;
  /** What to try with it: a sentence, and the command lines for a second terminal. */
  tries: [what: string, ...lines: string[]][];
}
