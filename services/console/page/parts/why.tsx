import { ArrowRight } from 'lucide-react';
import { useMemo } from 'react';
import { type Branch, partBranch } from '../../../../libs/inspect/timeline/tree.ts';
import type { RecordHistory } from '../../model/past.ts';
import { type About, momentOf, why } from '../../model/why.ts';
import { Painted, paint } from './painted.tsx';
import { Quiet } from './panel.tsx';

interface WhyProps {
  past: RecordHistory;
  moment: number;
  about: About | undefined;
  go(moment: number): void;
}

/** The chain of `quorate why`, latest first. Each link jumps to its moment. */
export function Why({ past, moment, about, go }: WhyProps) {
  const parts = useMemo(
    () => why(past, moment, about).parts.map(({ uid: _, ...part }) => partBranch(part, paint)),
    [past, moment, about],
  );
  if (parts.length === 0) return <Quiet>No retained record explains this.</Quiet>;
  const follow = (link: NonNullable<Branch['link']>) => {
    const found = momentOf(past, link);
    if (found >= 0) go(found);
  };
  return parts.map(({ text, children }) => (
    <div key={text} className="answer">
      <p>
        <Painted text={text} />
      </p>
      <ol className="chain">
        {children.flatMap(linksOf).map(({ text, link, children: words }, place) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: one pass may stand in a chain twice.
          <li key={place} className={link && 'decision' in link ? 'busy' : link ? 'warning' : 'idle'}>
            {link ? (
              <button type="button" onClick={() => follow(link)}>
                <Painted text={text} />
                <ArrowRight size={14} aria-hidden />
              </button>
            ) : (
              <Painted text={text} />
            )}
            {words.map((word) => (
              <small key={word.text}>
                <Painted text={word.text} />
              </small>
            ))}
          </li>
        ))}
      </ol>
    </div>
  ));
}

/** Flattens the tree, because a phone is too narrow for indentation. */
const linksOf = (branch: Branch): Branch[] => [
  { ...branch, children: branch.children.filter(({ link }) => !link) },
  ...branch.children.filter(({ link }) => link).flatMap(linksOf),
];
