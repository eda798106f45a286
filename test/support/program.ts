import { styleText } from 'node:util';
import { messageOf } from '../../libs/errors/catalogue.ts';

/**
 * Runs a test program as a command. Exits with 0 if `main` reports success, 1 if it fails, and 2 with the usage on
 * invalid options.
 */
export async function runProgram<Options>(
  usage: string,
  readOptions: () => Options,
  main: (options: Options) => Promise<boolean>,
): Promise<void> {
  if (process.argv.includes('--help')) return console.log(usage);
  let options: Options;
  try {
    options = readOptions();
  } catch (error) {
    console.error(`${messageOf(error)}\n\n${usage}`);
    process.exit(2);
  }
  try {
    process.exitCode = (await main(options)) ? 0 : 1;
  } catch (error) {
    console.error(styleText('red', messageOf(error)));
    process.exitCode = 1;
  }
}
