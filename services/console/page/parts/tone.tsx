import { CircleCheck, CircleDashed, CirclePause, OctagonAlert, TriangleAlert } from 'lucide-react';
import { marginText } from '../../../../libs/inspect/forecast/text.ts';
import type { Margin } from '../../../../libs/reconciler/contract.ts';
import { spareOf } from '../../../../libs/reconciler/forecast.ts';
import type { Member, Need, Tone } from '../../model/picture.ts';

/** How things stand, at a glance. Colour never says it alone. */

const icons = {
  bad: OctagonAlert,
  warning: TriangleAlert,
  busy: CircleDashed,
  idle: CirclePause,
  good: CircleCheck,
};

export function ToneIcon({ tone, size = 16 }: { tone: Tone; size?: number }) {
  const Icon = icons[tone];
  return <Icon size={size} className={`icon ${tone}`} aria-hidden />;
}

export const NeedBadge = ({ need: { tone, word } }: { need: Pick<Need, 'tone' | 'word'> }) => (
  <span className={`badge ${tone}`}>
    <ToneIcon tone={tone} size={14} />
    {word}
  </span>
);

/** More members than this are not drawn one by one. */
const mostPips = 9;

/** A pip for each member that counts: full where it serves. Beside them, how many more may be lost. */
export function MarginMeter({
  margin,
  members = [],
}: {
  margin: Margin | undefined;
  members?: readonly Member[];
}) {
  if (!margin) return null;
  const spare = spareOf(margin);
  // Where each group must serve by itself, it is the margin of the one that has least.
  const isOfGroup = margin.of < members.length && members.some(({ group }) => group !== undefined);
  const pips = Array.from({ length: margin.of > mostPips ? 0 : margin.of }, (_, number) => number);
  return (
    <span
      className={`margin ${spare < 0 ? 'bad' : spare === 0 ? 'warning' : 'good'}`}
      title={marginText(margin)}
    >
      <span className="pips" aria-hidden>
        {pips.map((number) => (
          <i key={number} data-away={number >= margin.serving || undefined} />
        ))}
      </span>
      {marginText({ ...margin, away: [] }).replace(' serve', isOfGroup ? ' in a group serve' : ' serve')}
    </span>
  );
}
