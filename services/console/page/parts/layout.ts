import type { Member } from '../../model/picture.ts';

/** The positions of members in the topology diagram, in pixels. Pure. */

/** A phone fits two groups side by side. Replication lag needs another line. */
export const cardOf = (members: readonly Member[], width: number) => ({
  width: width < 400 ? 140 : 168,
  height: members.some(({ behind }) => behind) ? 88 : 70,
});
type Card = ReturnType<typeof cardOf>;

const gap = 14;
/** The gap between a primary and its replicas, for the arrows. */
const drop = 44;
const indent = 40;
const frame = { side: 8, top: 32 };

interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Layout {
  height: number;
  frames: (Box & { group: string })[];
  /** `isListed`: it is in a column below its source, so its arrow comes from the side. */
  places: { member: Member; x: number; y: number; isListed: boolean }[];
}

/** Groups are placed side by side in centred rows. */
export function layOut(members: readonly Member[], width: number): Layout {
  const card = cardOf(members, width);
  const groups = [...Map.groupBy(members, ({ group }) => group ?? '')].sort(([one], [other]) =>
    one === '' || other === ''
      ? other.length - one.length
      : one.localeCompare(other, 'en', { numeric: true }),
  );
  const blocks = groups.map(([group, own]) => {
    const { side, top } = group === '' ? { side: 0, top: 0 } : frame;
    const places = placesIn(own, width - 2 * side, card).map((place) => ({
      ...place,
      x: place.x + side,
      y: place.y + top,
    }));
    const end = (of: 'x' | 'y') => Math.max(...places.map((place) => place[of])) + side;
    return { group, places, width: end('x') + card.width, height: end('y') + card.height };
  });
  const rows: (typeof blocks)[] = [];
  const widthOf = (row: typeof blocks) => row.reduce((sum, block) => sum + block.width + gap, -gap);
  for (const block of blocks) {
    const row = rows.at(-1);
    if (row && widthOf([...row, block]) <= width) row.push(block);
    else rows.push([block]);
  }
  const layout: Layout = { height: 4, frames: [], places: [] };
  for (const row of rows) {
    let x = Math.round((width - widthOf(row)) / 2);
    const y = layout.height;
    for (const { places, ...block } of row) {
      if (block.group !== '') layout.frames.push({ ...block, x, y });
      layout.places.push(...places.map((place) => ({ ...place, x: place.x + x, y: place.y + y })));
      x += block.width + gap;
    }
    layout.height += Math.max(...row.map(({ height }) => height)) + gap;
  }
  return layout;
}

/** The primary is above its replicas, which form a row, or a column if that is too wide. Peers form a grid. */
function placesIn(members: readonly Member[], width: number, card: Card): Layout['places'] {
  const columns = Math.max(1, Math.floor((width + gap) / (card.width + gap)));
  const [across, down] = [card.width + gap, card.height + gap];
  const head = members.find(({ name }) => members.some(({ follows }) => follows === name));
  if (!head)
    return members.map((member, index) => ({
      member,
      x: (index % columns) * across,
      y: Math.floor(index / columns) * down,
      isListed: false,
    }));
  const others = members.filter((member) => member !== head);
  const isListed = others.length > columns;
  return [
    { member: head, x: isListed ? 0 : ((others.length - 1) * across) / 2, y: 0, isListed: false },
    ...others.map((member, index) => ({
      member,
      isListed,
      ...(isListed
        ? { x: indent + gap, y: (index + 1) * down }
        : { x: index * across, y: card.height + drop }),
    })),
  ];
}
