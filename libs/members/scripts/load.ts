import { readScript } from './read.ts';

/** A line that includes another file. shellcheck follows it from the root of the repository. */
export const includeLine = /^ *\. (libs\/\S+\.sh)$/gm;

/**
 * The text of a script for a pod's command: includes are inlined, and the shebang and shellcheck's directives are dropped. Call it when
 * the module loads, so that planning reads no file.
 *
 * Kubernetes expands a command: `$$` becomes `$`, and `$(NAME)` the value of the container's variable NAME, if it has one.
 */
export const script = (path: string): string =>
  readScript(path)
    .replaceAll(/^(#!| *# shellcheck ).*\n/gm, '')
    .replaceAll(includeLine, (_, included: string) => script(included))
    .trim();

/** Defines a shell function that prints these lines. Shell variables in them are expanded when it is called. */
export const printFunction = (name: string, lines: string[]): string =>
  `${name}() {\ncat <<LINES\n${lines.join('\n')}\nLINES\n}`;

/** A word for a POSIX shell. */
export const shellWord = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

/** The script, after assignments of these shell variables. */
export const withVariables = (variables: Record<string, string>, text: string): string =>
  [...Object.entries(variables).map(([name, value]) => `${name}=${shellWord(value)}`), text].join('\n');
