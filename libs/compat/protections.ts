/**
 * The protections that a cluster lacks, by what it has stored. Up to 0.5.0 nothing was stored, and a protection was off unless the
 * spec asked for it. The same holds for a protection that a later release adds. Pure.
 */
export const lackedProtections = (names: string[], stored: Record<string, boolean> = {}): string[] =>
  names.filter((name) => stored[name] !== true);
