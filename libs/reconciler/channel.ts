import type { ObjectMeta } from '../kube/object.ts';

/**
 * Two Quorate releases share no lock, so each resource names the release that holds it. Only the holder changes that,
 * in a reconcile that does nothing else. It waits for the other release to ask, so a resource is never handed to a
 * release that is not running. Pure.
 */

export const mainChannel = 'main';

/** Users select the release with this label. */
export const channelLabel = 'quorate.io/channel';
export const heldByAnnotation = 'quorate.io/held-by';
const askedByAnnotation = 'quorate.io/asked-by';

export interface Elsewhere {
  why: string;
  /** Annotations for the next stage of the handover. `null` removes one. */
  handOver?: Record<string, string | null>;
}

/** `undefined` if this channel's release manages the resource. */
export function elsewhere(channel: string, { labels, annotations }: ObjectMeta): Elsewhere | undefined {
  const wanted = labels?.[channelLabel] || mainChannel;
  const holder = annotations?.[heldByAnnotation] || mainChannel;
  const asker = annotations?.[askedByAnnotation];
  const isAsked = asker === wanted;
  if (holder !== channel) {
    const why = `the release of channel ${holder} manages it`;
    if (wanted !== channel || isAsked) return { why };
    return { why: `${why}, and channel ${channel} requests it`, handOver: { [askedByAnnotation]: channel } };
  }
  // That release may be gone by the time the label names it again.
  if (asker && !isAsked)
    return {
      why: `it stays with the release of channel ${channel}: channel ${asker} is no longer selected`,
      handOver: { [askedByAnnotation]: null },
    };
  if (wanted === channel || !isAsked) return undefined;
  return {
    why: `it moves from the release of channel ${channel} to channel ${wanted}`,
    handOver: { [heldByAnnotation]: wanted === mainChannel ? null : wanted, [askedByAnnotation]: null },
  };
}
