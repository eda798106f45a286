import type { Condition } from '../../reconciler/contract.ts';
import { compareVersions } from './versions.ts';

/** What is known of the releases of a database, and the condition that warns of an old one. Pure. */

export interface Versions {
  /** The vendor's spelling. */
  product: string;
  /** Of new clusters. The API server stores it in the resource, so a later default does not change a running cluster. */
  default?: string;
  /** The oldest first. */
  series: Series[];
  /** For the docs: upgrade rules other than `upgradesFrom`. */
  upgrades: string;
}

export interface Series {
  /** The version prefix, e.g. "3.5". */
  name: string;
  /** The end-of-life date. `true` if it has passed and the date is unknown. */
  endOfLife?: string | true;
  /** The oldest version that can be upgraded to it in one step. */
  upgradesFrom?: string;
  /** A long-term release that no upgrade may skip. */
  isLts?: true;
  /** The versions that the tests have run. */
  tested?: string[];
}

export const seriesOf = ({ series }: Versions, version: string): Series | undefined =>
  series.find(({ name }) => `${version}.`.startsWith(`${name}.`));

const hasExited = ({ endOfLife }: Series, nowMs: number): boolean =>
  endOfLife === true || (endOfLife !== undefined && Date.parse(endOfLife) <= nowMs);

/** A warning only: an old version is run like any other. */
export function versionSupported(
  versions: Versions,
  version: string,
  path: string,
  nowMs: number,
): Condition {
  const type = 'VersionSupported';
  const { product, series: all } = versions;
  const series = seriesOf(versions, version);
  const isOlder = series === undefined && compareVersions(version, all[0]?.name ?? '') < 0;
  if (series ? hasExited(series, nowMs) : isOlder) {
    const since = typeof series?.endOfLife === 'string' ? ` since ${series.endOfLife}` : '';
    const supported = all.filter((each) => !hasExited(each, nowMs)).map(({ name }) => name);
    const message = `${product} ${version} is end of life${since}, and gets no security fixes. Upgrade with ${path}; supported: ${supported.join(', ') || 'a later release'}`;
    return { type, status: 'False', reason: 'EndOfLife', message };
  }
  if (series === undefined) {
    const message = `${product} ${version} is not known to this version of Quorate`;
    return { type, status: 'Unknown', reason: 'UnknownVersion', message };
  }
  return {
    type,
    status: 'True',
    reason: 'Supported',
    message: `${product} ${series.name} is supported upstream`,
  };
}

/** The message for an invalid `spec.version`. YAML reads 17.10 as the number 17.1. */
export const wholeVersion = (versions: Versions): string =>
  `must be a full version in quotes, e.g. "${versions.default}"`;
