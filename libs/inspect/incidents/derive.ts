import type { EventEnvelope } from '../../bus/envelope.ts';
import type { RecordingEntry } from '../../reconciler/recording.ts';
import { inOrder } from '../timeline/timeline.ts';
import { causeOf, type FoundCause } from './cause.ts';
import { type Episode, episodesOf } from './episodes.ts';
import {
  type ClusterIncidents,
  type Incident,
  type IncidentKind,
  iso,
  type LeaderChange,
} from './incident.ts';
import { type Succession, successionsIn } from './leaders.ts';
import { lossOf } from './loss.ts';
import { pauseOf } from './pause.ts';
import { editBefore, type PlannedEpisode, plannedWorkOf } from './planned.ts';
import { reportedIncidents } from './reported.ts';
import { conditionIn, type Sighting, sightingsOf } from './sightings.ts';
import { type Sign, signsOf } from './signs.ts';
import { openAfter, timelineOf } from './story.ts';

/**
 * Derives a cluster's incidents from its records. Pure, so it gives the same result live, from a file and in a browser.
 *
 * 1. Each reconcile is a sighting of the members (sightings.ts), and Kubernetes' events are signs (signs.ts).
 * 2. The sightings are cut into episodes (episodes.ts).
 * 3. An episode that Quorate began on purpose, and that nothing else explains, is planned work (planned.ts). Any other is an
 *    incident, with its cause (cause.ts), its pause (pause.ts), its successors (leaders.ts) and its loss (loss.ts).
 * 4. Blocks, failed operations and missed backups are added (reported.ts).
 */
export function incidentsOf(cluster: string, records: readonly RecordingEntry[]): ClusterIncidents {
  const ordered = inOrder(records);
  const decisions = ordered.flatMap((entry) => ('decision' in entry ? [entry.decision] : []));
  const sightings = sightingsOf(decisions);
  const signs = withoutOwnWork(signsOf(cluster.split('/')[0] ?? '', eventsIn(ordered)), sightings);
  const episodes = episodesOf(sightings);
  const successions = Map.groupBy(successionsIn(sightings), (each) => episodeOf(each, episodes));
  const past: Past = { sightings, signs, successions };

  const outages: Omit<Incident, 'id'>[] = [];
  const planned: PlannedEpisode[] = [];
  for (const episode of episodes) {
    const explained = explain(episode, past);
    if (explained && 'episode' in explained) planned.push(explained);
    else if (explained) outages.push(explained);
  }
  // A block in the middle of an outage is a part of that.
  const isApart = ({ kind, startedAt, cause }: Omit<Incident, 'id'>): boolean =>
    kind === 'BackupMissed' ||
    cause.kind === 'Edit' ||
    !outages.some(
      (each) => each.startedAt <= startedAt && (each.endedAt === undefined || startedAt < each.endedAt),
    );
  const all = [...outages, ...reportedIncidents(decisions, signs).filter(isApart)];
  const alive = sightings.filter(({ life }) => life !== 'absent');
  const [first, last] = [alive[0], alive.at(-1)];
  return {
    cluster,
    ...(first && last && { from: iso(first.toMs), until: iso(last.toMs) }),
    incidents: withIds(all.sort((a, b) => a.startedAt.localeCompare(b.startedAt))),
    planned: plannedWorkOf(planned, signs),
  };
}

interface Past {
  sightings: readonly Sighting[];
  signs: readonly Sign[];
  successions: ReadonlyMap<Episode | undefined, Succession[]>;
}

/** After a quick switchover, all members may be well before the successor shows as the leader. The episode has then ended. */
const episodeOf = (
  { found, lastLed, change }: Succession,
  episodes: readonly Episode[],
): Episode | undefined =>
  episodes.find(({ sightings }) => sightings.includes(found)) ??
  episodes.find(({ hits }) =>
    hits.some(({ member, before }) => member === change.from && before === lastLed),
  );

/** A redelivered event is no new change. The bus dead-letters one without an object. */
const eventsIn = (ordered: readonly RecordingEntry[]): EventEnvelope[] =>
  ordered.flatMap((entry) => {
    const event = 'event' in entry ? (entry.event.event as Partial<EventEnvelope>) : undefined;
    const isWhole = typeof event?.data?.kind === 'string' && typeof event.data.metadata?.name === 'string';
    return isWhole && event?.redeliveryof === undefined ? [event as EventEnvelope] : [];
  });

/** A server exits within this time of the step that stops it. */
const stopsWithinMs = 120_000;

/** What Quorate's own steps have caused is no cause: their deletions are dropped, and their exits are mere stops. */
function withoutOwnWork(signs: Sign[], sightings: readonly Sighting[]): Sign[] {
  const steps = sightings.flatMap((sighting) => sighting.steps);
  const deleted = new Set(
    steps.flatMap(({ step, object }) => (/^(delete|fence)/.test(step) ? (object?.uid ?? []) : [])),
  );
  const stops = Map.groupBy(
    steps.filter(({ effect, isDisruptive }) => effect === 'stops' || effect === 'dropsData' || isDisruptive),
    ({ subject }) => subject,
  );
  return signs.flatMap((sign): Sign | [] => {
    const { kind, id = '', subject, atMs } = sign;
    if (kind === 'PodDeleted' || kind === 'PvcDeleted') return deleted.has(id) ? [] : sign;
    if (kind !== 'Exit') return sign;
    const isOwn = stops.get(subject)?.some((step) => step.atMs < atMs && atMs < step.atMs + stopsWithinMs);
    return isOwn ? { ...sign, kind: 'Stop' } : sign;
  });
}

/** Signs come before the sighting that they trigger, and those of a node long after. */
const signsBeforeMs = 15_000;
const signsAfterMs = 15_000;

function signsAround({ sightings: [first], end, hits }: Episode, signs: readonly Sign[]): Sign[] {
  const places = hits.flatMap(({ member, before, sighting }) => [
    member,
    (before ?? sighting).members.get(member)?.pod?.nodeName,
  ]);
  return signs.filter(
    ({ kind, atMs, subject }) =>
      atMs >= first.fromMs - signsBeforeMs &&
      atMs <= (end?.toMs ?? Infinity) + (kind === 'Edit' ? 0 : signsAfterMs) &&
      (kind === 'Edit' || places.includes(subject)),
  );
}

function explain(episode: Episode, past: Past): Omit<Incident, 'id'> | PlannedEpisode | undefined {
  const { before, sightings, end, intent } = episode;
  const [first] = sightings;
  const successions = past.successions.get(episode) ?? [];
  const endIndex = end ? past.sightings.indexOf(end) : past.sightings.length - 1;
  const signs = signsAround(episode, past.signs);
  const found = causeOf(episode, signs, past.sightings.slice(past.sightings.indexOf(first), endIndex + 1));

  // A server that restarts is silent for a moment.
  const isExplained = !['Unknown', 'Hang'].includes(found.kind);
  const failure = intent && !isExplained ? failureOf(episode, past.signs) : undefined;
  if (intent && (intent.life === 'suspended' || (!isExplained && !failure))) {
    const stepMs = intent.steps[0]?.atMs ?? intent.toMs;
    return { episode, successions, pause: pauseOf(episode, { notBeforeMs: stepMs }, successions) };
  }
  const pause = pauseOf(episode, failure ?? found, successions);
  if (!isExplained && successions.length === 0 && isBlip(episode)) return undefined;
  const { notBeforeMs: _notBefore, maybeSinceMs: _maybeSince, ...cause } = failure ?? found;
  const leaderChanges = successions.map(({ change }) => change);
  const kind = kindOf(episode, leaderChanges, pause.atLeastSeconds);
  return {
    kind,
    summary: summaryOf(kind, episode, leaderChanges, cause.member),
    startedAt: iso(first.toMs),
    ...(end && { endedAt: iso(end.toMs) }),
    cause,
    pause,
    leaderChanges,
    loss: lossOf(episode, cause, successions),
    timeline: timelineOf(episode, signs, successions),
    open: openAfter(before, past.sightings.slice(endIndex)),
  };
}

/** A member that misses one query or one probe, as under load. */
const blipMs = 5000;

function isBlip({ sightings, end, hits, before }: Episode): boolean {
  const hasRestarted = hits.some(
    ({ member }) => end?.members.get(member)?.process !== before?.members.get(member)?.process,
  );
  const isBrief = end !== undefined && end.fromMs - sightings[0].toMs < blipMs;
  return isBrief && !hasRestarted && sightings.every(({ writes }) => writes !== 'Paused');
}

/** Planned work has gone wrong if the status has asked for a person meanwhile. */
function failureOf(episode: Episode, signs: readonly Sign[]): FoundCause | undefined {
  const troubleIn = (sighting: Sighting | undefined) => sighting && conditionIn(sighting, 'Degraded', 'True');
  const member = episode.hits[0]?.member;
  const sighting = episode.sightings.find(
    (each) => troubleIn(each) && troubleIn(each)?.reason !== troubleIn(episode.before)?.reason,
  );
  if (!sighting) return undefined;
  const said = { at: iso(sighting.toMs), text: troubleIn(sighting)?.message ?? '' };
  const edit = editBefore(episode, signs);
  const place = member === undefined ? {} : { member };
  if (!edit)
    return {
      kind: 'Reported',
      summary: 'a member did not return from planned work',
      evidence: [said],
      ...place,
    };
  const evidence = [{ at: iso(edit.atMs), text: edit.text }, said];
  return { kind: 'Edit', summary: edit.text, evidence, ...place, ...(edit.by && { by: edit.by }) };
}

function kindOf(
  { sightings, before, hits }: Episode,
  changes: LeaderChange[],
  pausedSeconds: number,
): IncidentKind {
  const size = before?.members.size ?? sightings[0].members.size;
  // Members that are silent to Quorate alone do not make a sighting `Paused`.
  const isAbsent = ({ writes }: Sighting, state: string): boolean =>
    state === 'down' || (writes === 'Paused' && ['silent', 'stalled'].includes(state));
  const lacksQuorum = (sighting: Sighting): boolean =>
    sighting.writes !== 'Committing' &&
    [...sighting.members.values()].filter(({ state }) => !isAbsent(sighting, state)).length * 2 <= size;
  if (size > 2 && sightings.some(lacksQuorum)) return 'QuorumLost';
  if (changes.some(({ isSwitchover }) => !isSwitchover)) return 'Failover';
  const hasPaused = pausedSeconds > 0 || hits.length === 0 || sightings.at(-1)?.writes === 'Paused';
  return changes.length === 0 && hasPaused ? 'Unavailable' : 'MemberDown';
}

function summaryOf(
  kind: IncidentKind,
  { hits, end, sightings }: Episode,
  changes: LeaderChange[],
  member: string | undefined,
): string {
  const moves = changes.map(
    ({ from, to, isSwitchover }) => `${isSwitchover ? 'switchover' : 'failover'} from ${from} to ${to}`,
  );
  if (kind === 'Failover') return moves.join(', ');
  const down = member === undefined ? hits.map((hit) => hit.member) : [member];
  const [is, are] = end ? ['was', 'were'] : ['is', 'are'];
  const isAnyDown = sightings.some(({ members }) =>
    hits.some((hit) => (members.get(hit.member)?.state ?? 'down') === 'down'),
  );
  const absence = isAnyDown ? `${are} down` : `${end ? 'did' : 'do'} not respond`;
  if (kind === 'QuorumLost') return [`most members ${absence}`, ...moves].join(', ');
  const who = down.length === 0 ? [] : [`${down.join(', ')} ${down.length > 1 ? are : is} down`];
  return [...who, ...moves, ...(kind === 'Unavailable' ? [`the cluster ${is} unavailable`] : [])].join(', ');
}

function withIds(incidents: Omit<Incident, 'id'>[]): Incident[] {
  const taken = new Map<string, number>();
  return incidents.map((incident) => {
    const second = incident.startedAt.slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
    const count = (taken.get(second) ?? 0) + 1;
    taken.set(second, count);
    return { id: count === 1 ? second : `${second}-${count}`, ...incident };
  });
}
