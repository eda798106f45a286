import { CircleCheck, CircleDashed, CirclePause, OctagonAlert, TriangleAlert } from 'lucide-react';
import { faultToleranceText } from '../../../../libs/inspect/forecast/text.ts';
import type { FaultTolerance } from '../../../../libs/reconciler/contract.ts';
import { spareOf } from '../../../../libs/reconciler/forecast.ts';
import type { Member, Need, Tone } from '../../model/picture.ts';

/** Every tone has an icon, so that colour is never the only signal. */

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
const maxPips = 9;

/** A pip per counted member, filled if it is available, and how many more may be lost. */
export function FaultToleranceMeter({
  margin,
  members = [],
}: {
  margin: FaultTolerance | undefined;
  members?: readonly Member[];
}) {
  if (!margin) return null;
  const spare = spareOf(margin);
  // If every group must be available, this is the weakest group.
  const isOfGroup = margin.of < members.length && members.some(({ group }) => group !== undefined);
  const pips = Array.from({ length: margin.of > maxPips ? 0 : margin.of }, (_, number) => number);
  return (
    <span
      className={`margin ${spare < 0 ? 'bad' : spare === 0 ? 'warning' : 'good'}`}
      title={faultToleranceText(margin)}
    >
      <span className="pips" aria-hidden>
        {pips.map((number) => (
          <i key={number} data-away={number >= margin.serving || undefined} />
        ))}
      </span>
      {faultToleranceText({ ...margin, away: [] }).replace(
        ' available',
        isOfGroup ? ' available in a group' : ' available',
      )}
    </span>
  );
}
