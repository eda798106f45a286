import type { Servers } from './local-programs.ts';

/** The example that `quorate up --example` starts. */
export interface Example {
  /** In deploy/examples. */
  file: string;
  /** Values for those fields of the spec that have no default, for `quorate new`. */
  required?: Record<string, unknown>;
  /** More values for `quorate new`, which it leaves to a preset if there is one: the resources and the volume. */
  sizes?: Record<string, unknown>;
  servers: Servers;
  /** Things to try: a sentence, then the commands for a second terminal. */
  tries: [what: string, ...lines: string[]][];
}
