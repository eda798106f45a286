import { isDeepStrictEqual } from 'node:util';
import { type Decided, recordNotes, type Situation } from '../../../members/index.ts';
import type { ChangeTopics } from '../steps/index.ts';
import { topicsChange } from '../topics.ts';
import type { World } from '../topology.ts';

/**
 * The notes say which settings came from the spec, before they are set. One that leaves the spec returns to its default, and is
 * forgotten then. What a person has set on a topic is never touched.
 */
function settingsRemembered(world: World): Decided | undefined {
  const { overview, notes, spec, facts } = world;
  if (!overview || !notes || !world.resource.tracksSettings || facts.topics?.ok === false) return undefined;
  const named = (spec.topics ?? []).map(
    ({ name, config = {} }) => [name, Object.keys(config).sort()] as const,
  );
  const wanted = Object.fromEntries(named.filter(([, names]) => names.length > 0));
  const { topicSettings: noted = {}, ...rest } = notes;
  if (isDeepStrictEqual(noted, wanted)) return undefined;
  const left = named.flatMap(([topic, names]) => {
    const isThere =
      facts.topics?.ok && Object.hasOwn(facts.topics.value, topic) && Object.hasOwn(noted, topic);
    const gone = isThere ? (noted[topic] ?? []).filter((name) => !names.includes(name)) : [];
    return gone.length > 0 ? [[topic, Object.fromEntries(gone.map((name) => [name, null]))] as const] : [];
  });
  const why =
    left.length > 0
      ? left
          .map(([topic, gone]) => `topic ${topic}: ${Object.keys(gone).join(', ')} return to the default`)
          .join('; ')
      : 'it is noted which settings of topics come from the spec';
  const args: ChangeTopics = { ...overview.place, created: [], grown: {}, configs: Object.fromEntries(left) };
  const next = Object.keys(wanted).length > 0 ? { ...rest, topicSettings: wanted } : rest;
  const steps = [
    ...(left.length > 0 ? [{ step: 'changeTopics', why, args }] : []),
    recordNotes(world, next, why),
  ];
  return { message: why, steps, requeueAfterMs: 100 };
}

/** Topics of the spec that are missing, or are not as it has them. */
export const topicsChanged: Situation<World> = {
  reason: 'TopicsChanged',
  decide(world) {
    const {
      overview,
      spec,
      facts: { topics },
    } = world;
    const remembered = settingsRemembered(world);
    if (remembered?.steps?.some(({ step }) => step === 'changeTopics')) return remembered;
    const change = overview && topics?.ok ? topicsChange(spec.topics ?? [], topics.value) : undefined;
    if (!overview || !change) return undefined;
    if (remembered) return remembered;
    const { why, ...told } = change;
    const args: ChangeTopics = { ...overview.place, ...told };
    return { message: why, steps: [{ step: 'changeTopics', why, args }], requeueAfterMs: 5000 };
  },
};

/** The topics have their settings already, as after an upgrade of Quorate. Only the note is missing. */
export const settingsNoted: Situation<World> = { reason: 'Healthy', decide: settingsRemembered };
