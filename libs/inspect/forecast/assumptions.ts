import type { Inquiry, SettingVerdict } from '../../reconciler/contract.ts';
import { type Difference, differences } from '../timeline/differences.ts';

/** What a forecast assumes, because it shows only once the edit is applied. Pure. */

const isImage = ({ path }: Difference): boolean =>
  path.length === 2 && /^(version|image|repository)$/.test(String(path[1]));

/** A server of another image may accept other settings and have other extensions. So the running one only gives hints. */
export function forEditedImage(inquiry: Inquiry, changes: readonly Difference[]): Inquiry {
  if (!changes.some(isImage)) return inquiry;
  const refusals = new Set(inquiry.settings.flatMap(({ refusal }) => refusal ?? []));
  return {
    settings: inquiry.settings.map(({ refusal: _refusal, ...verdict }) => ({
      ...verdict,
      isUnverified: true,
    })),
    warnings: [
      ...inquiry.warnings,
      ...[...refusals].map((why) => `the running version rejects spec.config: ${why}`),
    ],
  };
}

export interface Assuming {
  /** The specs with their defaults. `before` is `undefined` for a new cluster. */
  before: unknown;
  after: unknown;
  changes: readonly Difference[];
  inquiry: Inquiry | undefined;
}

/** Each is read after "Not known:". */
export function assumptionsOf({ before, after, changes, inquiry }: Assuming): string[] {
  const unverified = inquiry ? unverifiedIn(inquiry.settings) : changedSettings(before, after);
  const ofSettings = unverified.map((field) => `whether the server accepts ${field}`);
  const ofNewCluster = 'whether the image can be pulled, and the pods get nodes and volumes';
  const ofPods =
    before === undefined ? [ofNewCluster] : changes.flatMap((change) => assumptionFor(change) ?? []);
  return [...new Set([...ofSettings, ...ofPods])];
}

/** All members run the same server, so one that has verified a setting speaks for one that is down. */
function unverifiedIn(verdicts: SettingVerdict[]): string[] {
  const verified = new Set(verdicts.filter(({ isUnverified }) => !isUnverified).map(({ name }) => name));
  return verdicts.filter(({ name }) => !verified.has(name)).map(({ name }) => `${name} in spec.config`);
}

function changedSettings(before: unknown, after: unknown): string[] {
  const configOf = (spec: unknown): unknown => Object(spec).config ?? {};
  return differences(configOf(before), configOf(after), ['spec', 'config']).map(({ path }) => path.join('.'));
}

function assumptionFor(change: Difference): string | undefined {
  const { path, before, after } = change;
  const [, field = '', part = ''] = path.map(String);
  const named = path.slice(0, 3).join('.');
  if (isImage(change))
    return `whether the image for the new ${named} can be pulled, and runs with this data and these settings`;
  if (/^(members|size|replicas|shards)$/.test(field) && Number(after) > Number(before))
    return 'whether the new pods get nodes and volumes';
  const shapesPod = /^(pod|resources|monitoring|groups)$/.test(field) && !/^(labels|annotations)$/.test(part);
  if (shapesPod) return `whether a pod gets a node and starts with the new ${named}`;
  // Some kinds run the user's own programs and probes.
  if (/^(command|ports|ready|live|startup|role|leave)$/.test(field))
    return `whether the members work with the new spec.${field}`;
  if (field === 'listeners' && after !== undefined)
    return 'whether the ports of spec.listeners are free, and its hosts lead to its Services';
  if (/^(storage|volumeClaimTemplate)$/.test(field))
    return `whether the StorageClass can provide the new ${named}`;
  return undefined;
}
