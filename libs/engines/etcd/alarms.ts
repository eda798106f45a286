import type { PodFact } from '../../members/index.ts';
import type { Cause } from '../../members/status/degraded.ts';
import { hasHiddenQuota, mostInUse, notShrunk, safeFrom } from './database.ts';
import type { World } from './world.ts';

/**
 * The alarms that etcd raises. While one stands, the whole cluster refuses to write, and etcd never takes it back by
 * itself. Every member tells of all alarms, from etcd 3.4 on. Pure.
 */
export function alarmCauses(world: World): Cause[] {
  const answers = Object.entries(world.facts.members);
  const podOf = (memberId: string) => {
    const [name] = answers.find(([, { status }]) => status.ok && status.value.memberId === memberId) ?? [];
    return world.pods.find((pod) => pod.name === name);
  };
  const told = answers.flatMap(([, { status }]) => (status.ok ? status.value.alarms : []));
  const causesFor = (kind: string, reason: string, say: SayOf) =>
    [...new Set(told.filter((alarm) => alarm.kind === kind).map(({ memberId }) => memberId))]
      .map((memberId): Cause => {
        const pod = podOf(memberId);
        const object = memberId === unknownMember ? 'a member' : (pod?.name ?? `member ${memberId}`);
        return { reason, object, ...say(pod, memberId), sinceMs: 0 };
      })
      .sort((a, b) => (a.object < b.object ? -1 : 1));
  return [
    ...causesFor('CORRUPT', 'DataCorrupt', (pod, memberId) => corrupt(world, pod, memberId)),
    ...causesFor('NOSPACE', 'DatabaseFull', () => full(world)),
    ...large(world),
    ...locked(world),
  ];
}

type Said = Pick<Cause, 'problem' | 'action'>;
type SayOf = (pod: PodFact | undefined, memberId: string) => Said;

/** In an alarm, where members differ and no majority of them agrees. */
const unknownMember = '0';

/** Also the reason of a cluster that does not even say who its members are. */
export const authenticationOn = 'AuthenticationOn';

/** Somebody has made etcd ask who comes. It serves those, and tells Quorate how it is, but lets it change nothing. */
function locked({ facts, pods }: World): Cause[] {
  const object = pods.map(({ name }) => name).find((name) => facts.members[name]?.asksForUser);
  if (!object) return [];
  const problem =
    'etcd asks for a user (etcdctl auth enable), and Quorate has none: it can replace no member, and make no backup';
  const action = 'etcdctl auth disable; certificates keep strangers out as well, see tls in the spec';
  return [{ reason: authenticationOn, object, problem, action, sinceMs: 0 }];
}

function large(world: World): Cause[] {
  const last = notShrunk(world);
  if (!last) return [];
  const problem = 'it was to write its database file anew, and that is as large as before';
  const again = `Quorate tries again after ${new Date(last.untilMs).toISOString()}`;
  const action = `see why in its log; where its volume has no room for a second file, ask for a larger one in ${world.template.paths.claim}. ${again}`;
  return [{ reason: 'DatabaseNotShrunk', object: last.name, problem, action, sinceMs: 0 }];
}

/** The command is for any shell, and without quotes, which would not survive being shown as YAML. */
function full(world: World): Said {
  const { etcdctl } = commandsOf(world);
  const revision = `$(${etcdctl} endpoint status -w fields | grep Revision | tr -dc 0-9)`;
  // etcd counts what a compaction has freed only when it writes next, e.g. that there is no alarm. If there still is no room, the
  // next write of a client raises it again.
  const commands = `${etcdctl} compact --physical ${revision} && ${etcdctl} alarm disarm`;
  const forget = `delete keys that nobody needs, and forget old revisions: ${commands}`;
  const room = hasHiddenQuota(world)
    ? `set quota-backend-bytes in spec.config, in place of the variable in spec.pod, which Quorate cannot read; and make it larger, or ${forget}`
    : `${forget}; or set a larger quota-backend-bytes in spec.config`;
  const versions = world.membership?.voters.flatMap(({ runs }) => runs ?? []) ?? [];
  const [oldest = ''] = versions.toSorted((a, b) => mostInUse(a) - mostInUse(b));
  const isUnsafe = versions.length > 0 && mostInUse(oldest) === 0;
  const version = isUnsafe ? `; for that, set spec.version to ${safeFrom(oldest)} or later` : '';
  const share = mostInUse(oldest) || 0.8;
  return {
    problem:
      'its database has reached its quota (alarm NOSPACE), so etcd reads and deletes, but writes no more',
    action: `${room}. Once less than ${share * 100} % of the quota is in use, Quorate makes the files smaller, and clients may write again${version}`,
  };
}

function corrupt(world: World, pod: PodFact | undefined, memberId: string): Said {
  const { etcdctl, inNamespace } = commandsOf(world);
  const disarm = `${etcdctl} alarm disarm`;
  if (memberId === unknownMember)
    return {
      problem:
        'members have different data, and etcd cannot tell which is right (alarm CORRUPT), so it writes no more',
      action: `see who differs with ${etcdctl} endpoint hashkv --cluster; replace that member, or restore a backup; then ${disarm}`,
    };
  const objects =
    pod && [pod.claimName && `pvc/${pod.claimName}`, `pod/${pod.name}`].filter(Boolean).join(' ');
  return {
    problem:
      'its data differs from that of the others (alarm CORRUPT), so etcd writes no more, and no member is ready',
    action: objects
      ? `if three or more members vote, have it replaced, one member at a time: kubectl delete ${inNamespace} --wait=false ${objects}; then ${disarm}; if fewer vote, restore a snapshot into a new cluster`
      : `it is gone, so ${disarm}`,
  };
}

function commandsOf({ cluster, pods, facts }: World) {
  const answering = pods.map(({ name }) => name).filter((name) => facts.members[name]?.status.ok);
  const inNamespace = `-n ${cluster.namespace}`;
  return { inNamespace, etcdctl: `kubectl exec ${inNamespace} ${answering[0]} -- etcdctl` };
}
