const units = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];

/**
 * Rounds down by at most an eighth. Every change of the reported size updates the status and triggers a reconcile,
 * which reads the size again.
 */
export function roundedDown(bytes: number): number {
  const step = 2 ** Math.max(20, Math.floor(Math.log2(Math.max(1, bytes))) - 3);
  return Math.floor(bytes / step) * step;
}

/** E.g. "12.3 MiB". */
export function sizeText(bytes: number): string {
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const amount = bytes / 1024 ** power;
  return `${power === 0 || amount >= 100 ? Math.round(amount) : amount.toFixed(1)} ${units[power]}`;
}
