import type { Paint } from '../../../../libs/inspect/text/paint.ts';

/** The CLI's coloured text. `paint` marks colours with private-use characters, and `Painted` renders them. */

export const paint: Paint = (colour, text) => `\ue000${colour}\ue001${text}\ue000`;

export function Painted({ text }: { text: string }) {
  return text.split('\ue000').map((part, index) => {
    const [colour, words] = part.split('\ue001');
    return words === undefined ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: see below.
      <Unbroken key={index} text={part} />
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one text have nothing but their order.
      <span key={index} data-paint={colour}>
        {words}
      </span>
    );
  });
}

/** No line ends within a date. */
export const Unbroken = ({ text }: { text: string }) =>
  text.split(/(\d{4}-\d\d-\d\d)/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: see above.
      <span key={index} className="whole">
        {part}
      </span>
    ),
  );
