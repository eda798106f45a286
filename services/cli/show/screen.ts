/** Permanent lines, and on a terminal a region below them that is redrawn. */
export interface Screen {
  readonly isTerminal: boolean;
  line(text: string): void;
  /** Does nothing without a terminal. */
  region(lines: readonly string[]): void;
}

const eraseBelow = '\x1b[0J';
/** Without wrapping, the terminal cuts what is too long, and every line is one row. */
const wrapOff = '\x1b[?7l';
const wrapOn = '\x1b[?7h';

/** Text from specs, logs and Events must not control the terminal. With `colours`, only our own colour codes pass. */
export const printable = (text: string, colours = false): string =>
  text.replace(/\p{Cc}(\[(?:[12]|22|3[12369])m)?/gu, (found, colour?: string) =>
    /^[\n\t]/.test(found) || (colours && colour && found.startsWith('\x1b'))
      ? found
      : `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}${colour ?? ''}`,
  );

/** As `console.log`, for untrusted text. */
export const printLines = (text: string): void => console.log(printable(text, process.stdout.isTTY));

export function openScreen(stream: NodeJS.WriteStream): Screen {
  let shown: readonly string[] = [];
  // A closed pipe (`| head`) must not stop the command.
  stream.on('error', () => {});

  const up = () => (shown.length > 0 ? `\x1b[${shown.length}A\r${eraseBelow}` : '');
  const draw = (lines: readonly string[]) =>
    lines.length > 0 ? `${wrapOff}${printable(lines.join('\n'), true)}\n${wrapOn}` : '';
  return {
    isTerminal: stream.isTTY === true,
    line(text) {
      stream.write(`${up()}${printable(text, stream.isTTY)}\n${draw(shown)}`);
    },
    region(lines) {
      if (!stream.isTTY) return;
      const fitting = lines.slice(0, Math.max(0, stream.rows - 2));
      if (fitting.length === shown.length && fitting.every((line, index) => line === shown[index])) return;
      const text = `${up()}${draw(fitting)}`;
      shown = fitting;
      stream.write(text);
    },
  };
}
