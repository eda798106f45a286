import { removeMember, type Situation, whySurplus } from '../../../sdk/internal/plan.ts';
import { departure } from '../departure.ts';
import type { World } from '../topology.ts';

/**
 * Scale-in, the wait that precedes a rolling update, and the report of a refused version. The rolling update itself is
 * libs/members/departure/procedure.ts, to which ../departure.ts adds what is particular to MySQL.
 */

/** The later situations of the runbook wait until there is a primary, and every member is ready and ONLINE in the group. */
export const unready: Situation<World> = {
  reason: 'MembersNotReady',
  decide({ servers, group, pods, primary }) {
    const away = servers.filter((server) => !group.some(({ name }) => name === server.name));
    const names = [...away, ...pods.filter((pod) => !pod.ready || pod.deleting)].map(({ name }) => name);
    // A lost member counts until the group has expelled it.
    const notOnline = group.flatMap(({ report }) => report.group.filter(({ isOnline }) => !isOnline));
    if (names.length + notOnline.length === 0 && primary) return undefined;
    const who = [...new Set([...names, ...notOnline.map(({ name }) => name)])].sort();
    const trouble = pods.flatMap(({ name, trouble: report }) => (report ? [`${name}: ${report}`] : []));
    const why = primary ? `waiting for ${who.join(', ')}` : 'waiting for the group to elect a primary';
    const because = trouble.length > 0 ? ` (${trouble.join('; ')})` : '';
    return { message: `${why}${because}`, about: who, requeueAfterMs: primary ? 1000 : 300 };
  },
};

/**
 * Removes one member at a time, and never the primary. Members outside the group go first, and then the newest. That is safe: the
 * group has every acknowledged write, and a member with errant transactions gets stuck in `joining`, which ../runbook.ts lists
 * earlier.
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
    if (!server || pods.some((pod) => pod !== server.pod && pod.deleting)) return undefined;
    // No ONLINE member leaves while the group is missing another.
    const isGroupHealthy = group.every(
      ({ report, pod }) => pod.ready && report.group.every(({ isOnline }) => isOnline),
    );
    if (isIn(server) && !isGroupHealthy) return undefined;
    return removeMember(world, departure, server, whySurplus(world, servers.length));
  },
};

/** Reports a downgrade, or an upgrade that skips an LTS series. ../upgrade-path.ts has already kept that version from the pods. */
export const versionRefused: Situation<World> = {
  reason: 'VersionRefused',
  decide: ({ versionRefusal: blocked }) =>
    blocked && { message: blocked.evidence, blocked, requeueAfterMs: 10_000 },
};
