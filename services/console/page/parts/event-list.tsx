import { useMemo } from 'react';
import { factsIn } from '../../../../libs/inspect/timeline/facts.ts';
import { clock } from '../../../../libs/inspect/timeline/lines.ts';
import { type RecordHistory, timelineAt } from '../../model/past.ts';
import { Painted, paint } from './painted.tsx';
import { Quiet } from './panel.tsx';

/** The maximum number of insignificant records to skip. */
const reach = 200;

const factsAt = (past: RecordHistory, moment: number): string[] => {
  const reported = timelineAt(past, moment);
  return reported ? factsIn(reported, paint) : [];
};

/** The next or previous moments that `quorate events` would print. */
export function notableMoments(past: RecordHistory, from: number, direction: 1 | -1, most: number): number[] {
  const found: number[] = [];
  for (let far = 1; far <= reach && found.length < most; far++)
    if (factsAt(past, from + far * direction).length > 0) found.push(from + far * direction);
  return found;
}

interface EventListProps {
  past: RecordHistory;
  moment: number;
  /** How many entries are shown before and after the moment. */
  around: [number, number];
  isMarked: boolean;
  go(moment: number): void;
}

/** The output of `quorate events` around a moment. */
export function EventList({ past, moment, around: [before, after], isMarked, go }: EventListProps) {
  const moments = useMemo(
    () => [
      ...notableMoments(past, moment + 1, -1, before).reverse(),
      ...notableMoments(past, moment, 1, after),
    ],
    [past, moment, before, after],
  );
  if (moments.length === 0) return <Quiet>Nothing happened around this time.</Quiet>;
  return (
    <div className="rows">
      {moments.map((each) => (
        <button
          type="button"
          key={each}
          className="row fact"
          aria-current={isMarked && each === moment}
          data-later={each > moment || undefined}
          onClick={() => go(each)}
        >
          <time>{clock(new Date(past.timesMs[each] ?? 0).toISOString())}</time>
          <span className="facts">
            {factsAt(past, each).map((fact) => (
              <span key={fact}>
                <Painted text={fact} />
              </span>
            ))}
          </span>
        </button>
      ))}
    </div>
  );
}
