import type { Situation } from '../../../members/index.ts';
import { lossBy, pendingUpdateOf, resizing, updatePod } from '../../../members/situations/rolling-update.ts';
import { compareVersions } from '../../../members/spec/versions.ts';
import { deleteMember } from '../../../sdk/plan.ts';
import { leaveGroup, setPrimary } from '../steps/plan.ts';
import { isResponding, type Responding, type World } from '../topology.ts';

/** Rolling updates and scale-in. */

/** Later situations wait until every member is in the group. */
export const unready: Situation<World> = {
  reason: 'MembersNotReady',
  decide({ servers, group, pods, primary }) {
    const away = servers.filter((server) => !group.some(({ name }) => name === server.name));
    const names = [...away, ...pods.filter((pod) => !pod.ready || pod.deleting)].map(({ name }) => name);
    // A lost member counts until the group has expelled it.
    const unheard = group.flatMap(({ report }) => report.group.filter(({ isOnline }) => !isOnline));
    if (names.length + unheard.length === 0 && primary) return undefined;
    const who = [...new Set([...names, ...unheard.map(({ name }) => name)])].sort();
    const trouble = pods.flatMap(({ name, trouble: report }) => (report ? [`${name}: ${report}`] : []));
    const why = primary ? `waiting for ${who.join(', ')}` : 'waiting for the group to elect a primary';
    const because = trouble.length > 0 ? ` (${trouble.join('; ')})` : '';
    return { message: `${why}${because}`, about: who, requeueAfterMs: primary ? 1000 : 300 };
  },
};

/** The primary goes last, after a switchover, so that writes pause only briefly. */
export const rolling: Situation<World> = {
  reason: 'Rolling',
  decide(world) {
    const resized = resizing(world);
    if (resized) return resized;
    const { group, primary } = world;
    if (!primary) return undefined;
    const replicas = group.filter((server) => server !== primary);
    for (const server of [...replicas, primary]) {
      const update = pendingUpdateOf(world, server.pod);
      if (!update) continue;
      const { because } = update;
      const candidate =
        server === primary && !primary.report.isMultiPrimary && candidateOf(primary, replicas);
      if (candidate) {
        const why = `switchover from ${server.name} to ${candidate.name}, because ${because}`;
        return { message: why, steps: setPrimary(world, server, candidate, why), requeueAfterMs: 100 };
      }
      const blocked = replicas.length === 0 && lossBy(world, server.pod, update);
      if (blocked)
        return { message: blocked.evidence, about: [server.name], blocked, requeueAfterMs: 10_000 };
      const why = `${server.name}: updating, because ${because}`;
      return {
        message: why,
        steps: [leaveGroup(server, false, why), updatePod(world, server.pod, update, why)],
        requeueAfterMs: 200,
      };
    }
    return undefined;
  },
};

/**
 * Only a member on the group's lowest version can be primary. Without a candidate, the primary leaves and the group
 * elects one.
 */
export const candidateOf = (primary: Responding, replicas: Responding[]): Responding | undefined =>
  replicas.find(({ report }) => compareVersions(report.version, primary.report.version) <= 0);

/**
 * Members outside the group go first. That is safe: the group has every acknowledged write, and a member with errant
 * transactions gets stuck earlier, in `joining`.
 */
export const scalingIn: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { servers, group, template, pods, primary } = world;
    if (servers.length <= template.members || !primary) return undefined;
    const isIn = ({ name }: { name: string }) => group.some((server) => server.name === name);
    const [server] = servers
      .filter(({ name }) => name !== primary.name)
      .sort((a, b) => Number(isIn(a)) - Number(isIn(b)) || b.number - a.number);
    // One at a time, and no ONLINE member while the group is missing another.
    if (!server || pods.some((pod) => pod !== server.pod && pod.deleting)) return undefined;
    const isWhole = group.every(
      ({ report, pod: of }) => of.ready && report.group.every(({ isOnline }) => isOnline),
    );
    if (isIn(server) && !isWhole) return undefined;
    const { name, pod, claim } = server;
    const why = `${name}: ${servers.length} members, ${template.members} wanted`;
    return {
      message: why,
      steps: [
        ...(isResponding(server) && isIn(server) ? [leaveGroup(server, false, why)] : []),
        ...deleteMember({ pod, claim }, why),
      ],
      requeueAfterMs: 500,
    };
  },
};

/** See upgrade-path.ts. */
export const versionRefused: Situation<World> = {
  reason: 'VersionRefused',
  decide: ({ versionRefusal: blocked }) =>
    blocked && { message: blocked.evidence, blocked, requeueAfterMs: 10_000 },
};
