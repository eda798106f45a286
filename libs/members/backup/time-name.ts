/** Timestamps in backup names, e.g. `20261217T030000`. They sort as text and are valid in every object store. */
export const timeName = (ms: number): string =>
  new Date(ms).toISOString().slice(0, 19).replaceAll(/[-:]/g, '');

/** The timestamp in a path's last segment, in milliseconds. NaN if there is none. */
export function timeInName(path: string): number {
  const [, date, hour, minute, second] = /(\d{8})T(\d\d)(\d\d)(\d\d)[^/]*$/.exec(path) ?? [];
  const day = date?.replace(/(....)(..)(..)/, '$1-$2-$3');
  return Date.parse(`${day}T${hour}:${minute}:${second}Z`);
}

/** A time as Kubernetes writes it: `2026-12-17T03:00:00Z`. */
export const isoSeconds = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19)}Z`;
