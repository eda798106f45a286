import { type KubeObject, labels, resourceTypes } from '../../../libs/kube/object.ts';
import { type WatchOptions, watchObjects } from '../../../libs/kube/watch.ts';
import { isSameVersion } from '../../../libs/members/spec/versions.ts';
import { runsAnnotation } from '../../../libs/sandbox/node/binding.ts';
import { parseReference } from '../../../libs/sandbox/node/images.ts';

/** The sandbox pulls no images: it runs the server that this machine has, whatever version a pod asks for. */

/** The notice for a pod of the sandbox whose server has another version than its image; `undefined` for any other pod. Pure. */
function substitutionOf({ metadata, spec }: KubeObject): string | undefined {
  const [{ image = '' } = {}] = (spec as { containers: { image?: string }[] }).containers;
  const { name, version } = parseReference(image);
  const runs = metadata.annotations?.[runsAnnotation]
    ?.split(', ')
    .find((each) => each.startsWith(`${name} `));
  if (runs === undefined || isSameVersion(runs.slice(name.length + 1), version)) return undefined;
  return `The sandbox runs ${runs}, not the requested ${version}: it pulls no images, and this machine has that version.`;
}

/** Reports each substitution once, also for clusters that are applied later, until the signal is aborted. `exempt` names a cluster. */
export async function reportSubstitutions(
  watch: Omit<WatchOptions, 'type'>,
  say: (text: string) => void,
  exempt?: string,
): Promise<void> {
  const report = new Set<string>();
  for await (const change of watchObjects({ ...watch, type: resourceTypes.pod })) {
    if (change.type === 'listing') continue;
    for (const pod of change.type === 'listed' ? change.items : [change.object]) {
      if (exempt !== undefined && pod.metadata.labels?.[labels.cluster] === exempt) continue;
      const notice = substitutionOf(pod);
      if (notice === undefined || report.has(notice)) continue;
      report.add(notice);
      say(notice);
    }
  }
}
