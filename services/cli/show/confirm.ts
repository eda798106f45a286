import { once } from 'node:events';
import { createInterface } from 'node:readline';

/** Only an explicit yes confirms. Enter and the end of the input do not. */
export const confirm = async (
  question: string,
  input: NodeJS.ReadableStream,
  output: NodeJS.WritableStream,
): Promise<boolean> => /^y(es)?$/i.test(await ask(`${question} [y/N]`, input, output));

/** The answer to a question; empty at the end of the input. */
export async function ask(
  question: string,
  input: NodeJS.ReadableStream,
  output: NodeJS.WritableStream,
): Promise<string> {
  const lines = createInterface({ input, output, prompt: `${question} ` });
  try {
    lines.prompt();
    const [answer = ''] = (await Promise.race([once(lines, 'line'), once(lines, 'close')])) as [string?];
    return answer.trim();
  } finally {
    lines.close();
  }
}
