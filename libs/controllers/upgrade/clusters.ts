import type { KubeCondition, KubeObject } from '../../kube/object.ts';
import { timeOf } from '../../members/facts/objects.ts';
import { compareVersions } from '../../members/spec/versions.ts';
import type { Blocked } from '../../reconciler/contract.ts';

/** What an upgrade knows of a cluster, from its resource. Pure. */

/** On a cluster: the uid of the Upgrade that has set its version, written together with that. */
export const upgradeAnnotation = 'quorate.io/upgrade';

export interface ClusterFact extends Health {
  /** `<namespace>/<name>` */
  name: string;
  /** What its spec asks for, without a build that the upgrade keeps. */
  version: string;
  /** The name of its image, where the tag of that is its version. */
  image?: string;
  /** That is a later one than the upgrade leads to. */
  isAhead?: true;
  /** This upgrade has set its version. */
  isTold?: true;
}

export interface Health {
  /** Why it is not well; absent where it is. */
  unwell?: string;
  /** It is at work on an edit, which may take members away for a while. */
  isBusy?: true;
  /** Since when it is blocked or degraded, in milliseconds since 1970. */
  troubledSinceMs?: number;
  /** When it last began or ceased to serve with all members. */
  changedAtMs: number;
}

interface Versioned {
  version?: string;
  image?: string;
  paused?: boolean;
}

export interface Status {
  conditions?: KubeCondition[];
  currentVersion?: string;
  observedGeneration?: number;
}

const specOf = (cluster: KubeObject) => (cluster['spec'] ?? {}) as Versioned;

/** `registry:5000/web:2` has the name `registry:5000/web` and the tag `2`. A digest counts to the tag. */
function partsOf(image: string): { name: string; tag: string } {
  const [, name = '', tag = 'latest', digest = ''] = /^(.*?)(?::([^:/@]+))?(@.*)?$/s.exec(image) ?? [];
  return { name, tag: tag + digest };
}

export function versionOf(cluster: KubeObject): string {
  const { version, image = '' } = specOf(cluster);
  return version ?? partsOf(image).tag;
}

/** Its image is named by a digest, which says that no tag is to move it. */
export const isPinned = (cluster: KubeObject): boolean => versionOf(cluster).includes('@');

/**
 * `17.12-alpine` is `17.12` of the build `-alpine`, which an upgrade to a plain number keeps. What marks a prerelease is no build.
 */
export function versionAndBuild(cluster: KubeObject, to: string): { version: string; build: string } {
  const whole = versionOf(cluster);
  const parts = /^v?[\d.]+$/.test(to) ? /^(v?[\d.]+)([-+](?!alpha|beta|rc|pre).*)$/.exec(whole) : null;
  return { version: parts?.[1] ?? whole, build: parts?.[2] ?? '' };
}

/** The fields of its spec that give it this version. */
export function editTo(cluster: KubeObject, to: string): Versioned {
  const { version, image = '' } = specOf(cluster);
  const whole = to + versionAndBuild(cluster, to).build;
  return version === undefined ? { image: `${partsOf(image).name}:${whole}` } : { version: whole };
}

export const editedTo = (cluster: KubeObject, to: string): KubeObject => ({
  ...cluster,
  spec: { ...specOf(cluster), ...editTo(cluster, to) },
});

export const nameOf = ({ metadata }: KubeObject): string => `${metadata.namespace}/${metadata.name}`;

const numbersOf = (version: string) => version.replace(/^v|[-+]\D.*$/g, '');

const compare = (a: string, b: string) => compareVersions(numbersOf(a), numbersOf(b));

export function clusterFact(cluster: KubeObject, to: string, upgradeUid?: string): ClusterFact {
  const { version } = versionAndBuild(cluster, to);
  const { version: stated, image } = specOf(cluster);
  const toldBy = cluster.metadata.annotations?.[upgradeAnnotation];
  return {
    name: nameOf(cluster),
    version,
    ...healthOf(cluster, cluster['status'] ?? {}),
    ...(stated === undefined && image !== undefined && { image: partsOf(image).name }),
    ...(compare(version, to) > 0 && { isAhead: true }),
    ...(toldBy !== undefined && toldBy === upgradeUid && { isTold: true }),
  };
}

/** Whether an upgrade to this version is to change it. */
export const isBehind = ({ version, isAhead }: ClusterFact, to: string): boolean =>
  version !== to && !isAhead;

const majorOf = (version: string) => /^v?(\d+)(?:$|[.+-])/.exec(version)?.[1];

/** Why an upgrade of these chosen clusters would likely do more than was meant, if it would. */
export function overreach(
  clusters: ClusterFact[],
  { to, allowMajor }: { to: string; allowMajor: boolean },
): Blocked | undefined {
  const images = [...new Set(clusters.flatMap(({ image }) => image ?? []))];
  if (images.length > 1)
    return {
      rule: 'a tag is the version of one image',
      evidence: `the chosen clusters have ${images.length} images, e.g. ${images[0]} and ${images[1]}`,
      action: 'choose those of one image with spec.selector (--selector)',
    };
  const crossing = clusters.find((cluster) => {
    const [present, wanted] = [majorOf(cluster.version), majorOf(to)];
    return isBehind(cluster, to) && present && wanted && present !== wanted;
  });
  if (allowMajor || !crossing) return undefined;
  return {
    rule: 'no upgrade leads to another major version unless it says so',
    evidence: `${crossing.name} would go from ${crossing.version} to ${to}`,
    action: 'set spec.allowMajor (--allow-major), or leave such clusters out with spec.selector (--selector)',
  };
}

/** It is well only where the status says so of the present spec. */
export function healthOf(cluster: KubeObject, status: Status): Health {
  const { conditions = [], currentVersion = '', observedGeneration } = status;
  const { version, image, paused } = specOf(cluster);
  const of = (...types: string[]) => types.flatMap((type) => conditions.filter((each) => each.type === type));
  const holding = (...types: string[]) => of(...types).find((each) => each.status === 'True');
  const said = ({ type, message = '' }: KubeCondition) => `${type}: ${message.slice(0, 300)}`;
  const times = of('Available', 'Recovering').map(({ lastTransitionTime }) => timeOf(lastTransitionTime));
  const changedAtMs = Math.max(0, ...times);
  const busy = (unwell: string): Health => ({ unwell, isBusy: true, changedAtMs });

  if (observedGeneration !== cluster.metadata.generation) return busy('its spec is yet to be seen');
  const trouble = holding('Blocked', 'Degraded');
  if (trouble)
    return { unwell: said(trouble), troubledSinceMs: timeOf(trouble.lastTransitionTime), changedAtMs };
  if (paused) return busy('it is paused');
  const work = holding('Upgrading', 'Scaling');
  if (work) return busy(said(work));
  const recovery = holding('Recovering');
  if (recovery || !holding('Available'))
    return { unwell: recovery ? said(recovery) : 'it does not serve', changedAtMs };
  const runsIt = version === undefined ? currentVersion === image : compare(currentVersion, version) === 0;
  return runsIt ? { changedAtMs } : busy(`it runs ${currentVersion}`);
}
