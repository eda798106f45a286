import { styleText } from 'node:util';

export type Colour = 'green' | 'yellow' | 'red' | 'cyan' | 'dim' | 'bold';

export type Paint = (colour: Colour, text: string) => string;

/** No colours: for files, pipes and tests. */
export const plain: Paint = (_colour, text) => text;

/** Uses colour only on a terminal, and honours NO_COLOR. */
export function paintFor(stream: NodeJS.WriteStream): Paint {
  return stream.isTTY ? (colour, text) => styleText(colour, text, { stream }) : plain;
}
