import type { ObjectMeta } from '../kube/object.ts';

/**
 * Two releases of Quorate, e.g. the present version and the next, share no lock. So a resource says which of them holds it, and only
 * the holder changes that, in a pass that does nothing else: no other pass of the holder runs then. It does so only after the other one
 * has asked, so that nothing is handed to a release that is not there. Pure.
 */

export const mainChannel = 'main';

/** By this label a person chooses the release. */
export const channelLabel = 'quorate.io/channel';
export const heldByAnnotation = 'quorate.io/held-by';
const askedByAnnotation = 'quorate.io/asked-by';

export interface Elsewhere {
  why: string;
  /** The annotations that bring the resource nearer to its release; `null` takes one off. */
  handOver?: Record<string, string | null>;
}

/** `undefined` where the release of this channel is to look after the resource. */
export function elsewhere(channel: string, { labels, annotations }: ObjectMeta): Elsewhere | undefined {
  const wanted = labels?.[channelLabel] || mainChannel;
  const holder = annotations?.[heldByAnnotation] || mainChannel;
  const asker = annotations?.[askedByAnnotation];
  const isAsked = asker === wanted;
  if (holder !== channel) {
    const why = `the release of channel ${holder} holds it`;
    if (wanted !== channel || isAsked) return { why };
    return { why: `${why}, and that of ${channel} asks for it`, handOver: { [askedByAnnotation]: channel } };
  }
  // That release may be gone by the time the label names it again.
  if (asker && !isAsked)
    return {
      why: `it stays with the release of channel ${channel}: that of ${asker} is chosen no more`,
      handOver: { [askedByAnnotation]: null },
    };
  if (wanted === channel || !isAsked) return undefined;
  return {
    why: `it goes from the release of channel ${channel} to that of ${wanted}`,
    handOver: { [heldByAnnotation]: wanted === mainChannel ? null : wanted, [askedByAnnotation]: null },
  };
}
